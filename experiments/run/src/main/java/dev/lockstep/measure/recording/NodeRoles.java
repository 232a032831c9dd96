package dev.lockstep.measure.recording;

import dev.lockstep.fault.GroupedRoles;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Roles;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Follows the role of every node through the events of a run. */
@Internal
public final class NodeRoles {
    public static final String CLIENT = "client";
    public static final String DOWN = "down";

    private final Roles roles;
    private final List<String> names;
    private final List<Class<? extends ProtocolEvent>> interests;
    private final Cluster cluster;
    private final String ordinary;
    private final BitSet down = new BitSet();

    /** The holder of each role, by group and then by role. */
    private final int[] holders;

    /** Creates a tracker whose {@code roles} nothing else observes with. */
    public NodeRoles(Roles roles, Cluster cluster) {
        this.roles = roles;
        this.names = roles.names();
        this.interests = roles.interests();
        this.cluster = cluster;
        this.ordinary = switch (Objects.requireNonNullElse(roles.leaderRole(), "")) {
            case "leader" -> "follower";
            case "primary" -> "backup";
            default -> "replica";
        };
        this.holders = new int[GroupedRoles.groups(roles) * names.size()];
        Arrays.setAll(holders, this::holder);
    }

    /** Returns the types of the events that can change a role. */
    public List<Class<? extends ProtocolEvent>> interests() {
        return Stream.concat(interests.stream(), Stream.of(NodeLifecycle.class))
                .distinct()
                .toList();
    }

    /** Returns the first of the protocol's roles that a node has, or else what it is without one. */
    public String of(int node) {
        if (!cluster.isReplica(node)) {
            return CLIENT;
        } else if (down.get(node)) {
            return DOWN;
        }
        int first = GroupedRoles.groupOf(roles, node) * names.size();
        for (int role = 0; role < names.size(); role++) {
            if (holders[first + role] == node) {
                return names.get(role);
            }
        }
        return ordinary;
    }

    /** Observes any event, and passes on each replica whose role it may have changed. */
    public void observe(long timeNanos, int node, ProtocolEvent event, IntConsumer changed) {
        boolean hasCrashed = event instanceof NodeLifecycle.Crashed;
        if (cluster.isReplica(node) && (hasCrashed || (event instanceof NodeLifecycle.Started && down.get(node)))) {
            down.set(node, hasCrashed);
            changed.accept(node);
        }
        if (isOfInterest(event)) {
            roles.observe(timeNanos, node, event);
            int first = node < 0 ? 0 : GroupedRoles.groupOf(roles, node) * names.size();
            int end = node < 0 ? holders.length : first + names.size();
            for (int index = first; index < end; index++) {
                update(index, changed);
            }
        }
    }

    private boolean isOfInterest(ProtocolEvent event) {
        for (Class<? extends ProtocolEvent> type : interests) {
            if (type.isInstance(event)) {
                return true;
            }
        }
        return false;
    }

    private void update(int index, IntConsumer changed) {
        int before = holders[index];
        holders[index] = holder(index);
        if (holders[index] != before) {
            IntStream.of(before, holders[index]).filter(cluster::isReplica).forEach(changed);
        }
    }

    private int holder(int index) {
        return GroupedRoles.nodeIn(roles, names.get(index % names.size()), index / names.size());
    }
}
