package dev.lockstep.scenario;

import dev.lockstep.node.Message;
import dev.lockstep.node.Node;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.Timer;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.FlowControlled;
import dev.lockstep.protocol.Invoke;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.LivenessRule;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.PermanentFault;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.protocol.QuorumRule;
import dev.lockstep.protocol.Roles;
import dev.lockstep.protocol.SingleRequestBound;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.raft.RaftAction;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RaftProtocol;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Raft with its liveness guarantees, whose clients neglect some operations. It lacks appends, and has no safety checks. */
public final class NeglectfulRaft implements Protocol<NeglectfulRaft.Options>, SingleRequestBound, FlowControlled {

    private final RaftProtocol raft = new RaftProtocol();

    /** The operations that are neglected. */
    public enum Victims {
        NONE,
        ALL,
        LAST_CLIENT,
        READS,
        WRITES,
        HALF_OF_THE_KEYS,
        FIRST_KEY,
        /** Each with the probability {@code share}. */
        RANDOM,
        /** Each run of 20 consecutive operations with that probability. */
        RANDOM_BURSTS
    }

    /**
     * Options.
     *
     * @param rejects whether a neglected operation fails instead of staying pending
     * @param groups only the first of this many groups has victims
     */
    public record Options(
            RaftOptions raft,
            Victims victims,
            boolean rejects,
            Duration from,
            Duration until,
            int groups,
            double share) {}

    @Override
    public String name() {
        return "neglectful-raft";
    }

    @Override
    public Options defaultOptions() {
        return new Options(raft.defaultOptions(), Victims.NONE, false, Duration.ZERO, Duration.ofHours(1), 1, 0);
    }

    @Override
    public Set<OperationKind> operations() {
        return EnumSet.complementOf(EnumSet.of(OperationKind.APPEND));
    }

    @Override
    public boolean isLinearizable(Options options, Cluster cluster) {
        return false;
    }

    @Override
    public Node client(Options options, Cluster cluster, NodeContext context) {
        return new Client(raft.client(options.raft, cluster, context), options, context.id() == cluster.size() - 1);
    }

    @Override
    public Roles roles(Options options, Cluster cluster) {
        return raft.roles(options.raft, cluster);
    }

    @Override
    public RaftAction randomAction(Options options, Cluster cluster, KeyedDraw draw) {
        return raft.randomAction(options.raft, cluster, draw);
    }

    @Override
    public Class<RaftAction> actions() {
        return raft.actions();
    }

    @Override
    public void validate(Options options, Cluster cluster) {
        raft.validate(options.raft, cluster);
    }

    @Override
    public Node replica(Options options, Cluster cluster, NodeContext context) {
        return raft.replica(options.raft, cluster, context);
    }

    @Override
    public List<Duration> timeouts(Options options) {
        return raft.timeouts(options.raft);
    }

    @Override
    public int quorum(Options options, Cluster cluster) {
        return raft.quorum(options.raft, cluster);
    }

    @Override
    public QuorumRule quorumRule(Options options, Cluster cluster) {
        return raft.quorumRule(options.raft, cluster);
    }

    @Override
    public Set<PermanentFault> toleratedFaults(Options options, Cluster cluster) {
        return raft.toleratedFaults(options.raft, cluster);
    }

    @Override
    public LivenessRule livenessRule(Options options, Cluster cluster) {
        return raft.livenessRule(options.raft, cluster);
    }

    @Override
    public Duration livenessBound(Options options, Cluster cluster, Synchrony synchrony) {
        return raft.livenessBound(options.raft, cluster, synchrony);
    }

    @Override
    public Duration convergenceBound(Options options, Cluster cluster, Synchrony synchrony) {
        return raft.convergenceBound(options.raft, cluster, synchrony);
    }

    @Override
    public boolean clientsGiveUp(Options options, Cluster cluster) {
        return raft.clientsGiveUp(options.raft, cluster);
    }

    @Override
    public boolean survivesRandomActions(Options options) {
        return raft.survivesRandomActions(options.raft);
    }

    @Override
    public boolean rejectsRequests(Options options, Cluster cluster) {
        return raft.rejectsRequests(options.raft, cluster);
    }

    @Override
    public boolean mayRecoverSlowly(Record options) {
        return raft.mayRecoverSlowly(((Options) options).raft);
    }

    @Override
    public Duration giveUpAfter(Record options) {
        return raft.giveUpAfter(((Options) options).raft);
    }

    @Override
    public @Nullable String whyRequestsMayWait(Record options) {
        return raft.whyRequestsMayWait(((Options) options).raft);
    }

    private record Client(Node correct, Options options, boolean isLast) implements Node {
        @Override
        public void start(NodeContext context) {
            correct.start(context);
        }

        @Override
        public void timeout(NodeContext context, Timer timer) {
            correct.timeout(context, timer);
        }

        @Override
        public void receive(NodeContext context, int from, Message message) {
            if (message instanceof Invoke invoke && invoke.operation() instanceof KeyValueOperation.Append) {
                context.emit(new ClientEvent.Failed(invoke.operationId(), "unsupported"));
            } else if (message instanceof Invoke invoke && neglects(invoke, context.monotonicNanos())) {
                if (options.rejects) {
                    context.emit(new ClientEvent.Failed(invoke.operationId(), "neglected"));
                }
            } else {
                correct.receive(context, from, message);
            }
        }

        private boolean neglects(Invoke invoke, long nowNanos) {
            int key = Integer.parseInt(
                    ((KeyValueOperation) invoke.operation()).key().substring(1));
            if (nowNanos < options.from.toNanos() || nowNanos >= options.until.toNanos() || key % options.groups != 0) {
                return false;
            }
            return switch (options.victims) {
                case NONE -> false;
                case ALL -> true;
                case LAST_CLIENT -> isLast;
                case READS -> invoke.operation().isReadOnly();
                case WRITES -> !invoke.operation().isReadOnly();
                case HALF_OF_THE_KEYS -> key % (2 * options.groups) == 0;
                case FIRST_KEY -> key == 0;
                case RANDOM -> new SplittableRandom(invoke.operationId()).nextDouble() < options.share;
                case RANDOM_BURSTS -> new SplittableRandom(invoke.operationId() / 20).nextDouble() < options.share;
            };
        }
    }
}
