package dev.lockstep.scenario.engine;

import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Host;
import dev.lockstep.host.HostAction;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.PartitionedObserver;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ConnectionNotice;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sends a {@link ConnectionNotice} to the subscribed clients of a group when one of its replicas ends or restarts. */
final class ConnectionNotifier implements PartitionedObserver {

    private final GroupIds ids;
    private final List<Group> groups;
    private @Nullable IntFunction<Host> hostOfClient;

    ConnectionNotifier(GroupIds ids) {
        this.ids = ids;
        this.groups = Stream.generate(() -> new Group(new BitSet(), new BitSet()))
                .limit(ids.groups())
                .toList();
    }

    /** Sets the host of each client, by node id. Called before the run begins. */
    void start(IntFunction<Host> hosts) {
        hostOfClient = hosts;
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(ConnectionNotice.Subscribed.class, NodeLifecycle.Crashed.class, NodeLifecycle.Started.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        Group group = groups.get(ids.groupOf(node));
        int local = ids.within(node);
        if (event instanceof ConnectionNotice.Subscribed) {
            group.subscribers().set(local);
            group.down().stream().forEach(replica -> send(timeNanos, node, new ConnectionNotice(replica, false)));
        } else if (!ids.all().isClient(node) && group.down().get(local) == (event instanceof NodeLifecycle.Started)) {
            group.down().flip(local);
            ConnectionNotice notice = new ConnectionNotice(local, !group.down().get(local));
            group.subscribers().stream()
                    .forEach(client -> send(timeNanos, ids.inRun(ids.groupOf(node), client), notice));
        }
    }

    private void send(long timeNanos, int client, ConnectionNotice notice) {
        Objects.requireNonNull(hostOfClient).apply(client).schedule(timeNanos, new Delivery(client, notice));
    }

    /** The subscribed clients and the replicas that are down, by their ids within the group. */
    private record Group(BitSet subscribers, BitSet down) {}

    private record Delivery(int client, ConnectionNotice notice) implements HostAction {

        @Override
        public void run(Host host) {
            host.input(client, notice);
        }

        @Override
        public String describe() {
            return "connection of client " + client + (notice.isOpen() ? " opens" : " closes");
        }
    }
}
