package dev.lockstep.scenario;

import dev.lockstep.hosting.Guest;
import dev.lockstep.hosting.Hosting;
import dev.lockstep.hosting.Services;
import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.RecordMessage;
import dev.lockstep.replication.ClientMessage;
import dev.lockstep.replication.GroupAction;
import dev.lockstep.replication.ReplicaEvent;
import dev.lockstep.replication.ReplicaState;
import dev.lockstep.replication.ReplicationProtocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The least that a replication library does: replica 1 always leads, and replies when a majority of the voters has an entry. */
public final class FixedLeaderProtocol extends ReplicationProtocol<FixedLeaderProtocol.Options> {

    private static final int LEADER = 1;

    /** A planted bug. */
    public enum Bug {
        NONE,
        WAITS_FOR_ALL_VOTERS,
        FOLLOWER_STOPS_APPLYING
    }

    /** The options. */
    public record Options(String stateMachine, int initialVoters, boolean retriesWrites, int maxOutstanding, Bug bug) {}

    record Replicate(int index, byte[] command) implements RecordMessage {}

    record Ack(int index) implements RecordMessage {}

    @Override
    public String name() {
        return "fixed-leader";
    }

    @Override
    public Options defaultOptions() {
        return new Options(KEY_VALUE, 3, true, 100, Bug.NONE);
    }

    @Override
    protected Duration electionTimeout(Options options) {
        return Duration.ofSeconds(1);
    }

    @Override
    protected int initialVoters(Options options, Cluster cluster) {
        return options.initialVoters();
    }

    @Override
    protected String stateMachine(Options options) {
        return options.stateMachine();
    }

    @Override
    protected boolean retriesWrites(Options options) {
        return options.retriesWrites();
    }

    @Override
    protected int maxOutstanding(Options options) {
        return options.maxOutstanding();
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return Hosting.node(services -> new Server(services, options));
    }

    private static final class Server implements Guest {
        private final Services services;
        private final Options options;
        private final ReplicaState state;
        private final List<Runnable> replies = new ArrayList<>();
        private final List<Integer> acks = new ArrayList<>();

        Server(Services services, Options options) {
            this.services = services;
            this.options = options;
            state = ReplicaState.of(options.stateMachine(), getClass().getClassLoader(), services::emit);
            if (services.id() == LEADER) {
                services.emit(new ReplicaEvent.BecameLeader(1));
            }
        }

        @Override
        public void receive(int from, Message message) {
            if (message instanceof ClientMessage.Request request) {
                onRequest(from, request);
            } else if (message instanceof ClientMessage.Order order) {
                services.send(from, execute(order));
            } else if (message instanceof Replicate entry) {
                if (options.bug() != Bug.FOLLOWER_STOPS_APPLYING || entry.index() < 10) {
                    state.apply(entry.index(), entry.command());
                }
                services.send(from, new Ack(entry.index()));
            } else if (message instanceof Ack ack) {
                int voters = options.initialVoters();
                acks.set(ack.index(), acks.get(ack.index()) + 1);
                if (acks.get(ack.index()) == (options.bug() == Bug.WAITS_FOR_ALL_VOTERS ? voters : voters / 2 + 1)) {
                    replies.get(ack.index()).run();
                }
            }
        }

        private void onRequest(int client, ClientMessage.Request request) {
            if (services.id() != LEADER) {
                services.send(client, request.rejected(LEADER, "not the leader"));
                return;
            }
            int index = replies.size();
            byte[] command = state.command(client, request);
            ClientMessage reply = state.reply(request, state.apply(index, command));
            replies.add(() -> services.send(client, reply));
            acks.add(1);
            for (int voter = 0; voter < options.initialVoters(); voter++) {
                if (voter != LEADER) {
                    services.send(voter, new Replicate(index, command));
                }
            }
        }

        private ClientMessage execute(ClientMessage.Order order) {
            if (order.action() instanceof GroupAction.TakeSnapshot take && take.server() == services.id()) {
                state.restore(state.snapshot());
                return order.done();
            }
            return services.id() == LEADER
                    ? order.rejected("the members are fixed")
                    : order.retry(LEADER, "not the leader");
        }
    }
}
