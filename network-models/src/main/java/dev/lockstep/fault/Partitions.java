package dev.lockstep.fault;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Factories for common partition shapes over the replicas 0 to n - 1 of a cluster. Clients stay connected to every
 * node.
 */
public final class Partitions {

    private Partitions() {}

    /** Splits the replicas into two halves. If their number is odd, the half with the lower ids is larger. */
    public static LinkFault.Partition halves(Cluster cluster, Duration at, Duration lasts) {
        int middle = (cluster.replicas() + 1) / 2;
        return groups(at, lasts, List.of(range(0, middle), range(middle, cluster.replicas())));
    }

    /** Separates the smallest majority, made of the lowest ids, from the remaining replicas. */
    public static LinkFault.Partition majorityMinority(Cluster cluster, Duration at, Duration lasts) {
        int majority = cluster.majority();
        return groups(at, lasts, List.of(range(0, majority), range(majority, cluster.replicas())));
    }

    /** Splits the replicas into two halves that are connected only through the middle replica. */
    public static LinkFault.Partition bridge(Cluster cluster, Duration at, Duration lasts) {
        int middle = cluster.replicas() / 2;
        return groups(at, lasts, List.of(range(0, middle + 1), range(middle, cluster.replicas())));
    }

    /**
     * Connects each replica only to its two neighbours in a ring. With five replicas, each sees a different majority.
     */
    public static LinkFault.Partition ring(Cluster cluster, Duration at, Duration lasts) {
        int n = cluster.replicas();
        List<List<NodeTarget>> pairs = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            pairs.add(List.of(NodeTarget.node(i), NodeTarget.node((i + 1) % n)));
        }
        return groups(at, lasts, pairs);
    }

    /** Drops all messages from one replica to the others. It still receives their messages. */
    public static LinkFault.OneWay mute(int node, Duration at, Duration lasts) {
        return new LinkFault.OneWay(at, lasts, List.of(NodeTarget.node(node)), List.of());
    }

    /** Drops all messages from the other replicas to one replica. They still receive its messages. */
    public static LinkFault.OneWay deaf(int node, Duration at, Duration lasts) {
        return new LinkFault.OneWay(at, lasts, List.of(), List.of(NodeTarget.node(node)));
    }

    private static LinkFault.Partition groups(Duration at, Duration lasts, List<List<NodeTarget>> groups) {
        return new LinkFault.Partition(
                at, lasts, groups.stream().filter(group -> !group.isEmpty()).toList());
    }

    private static List<NodeTarget> range(int from, int to) {
        return IntStream.range(from, to).mapToObj(NodeTarget::node).toList();
    }

    /** Separates nodes and machines from all other replicas, and optionally from all other clients, until healed. */
    @Internal
    public static LinkFault.Partition isolating(
            List<NodeTarget> nodes, Cluster cluster, boolean fromClients, Duration at) {
        NodeSet only = nodes.size() == 1 ? NodeSet.of(nodes.getFirst()) : null;
        if (only != null && only.form() == NodeSet.Form.REGION && fromClients) {
            return new LinkFault.Partition(
                    at, null, List.of(nodes, List.of(NodeSet.RegionPart.OUTSIDE.of(only.pool()))));
        }
        if (nodes.stream().anyMatch(NodeSet::isNumeric)) {
            Set<NodeTarget> inside = new LinkedHashSet<>(nodes);
            Stream<NodeTarget> otherClients = range(cluster.replicas(), fromClients ? cluster.size() : 0).stream()
                    .filter(client -> !inside.contains(client));
            // with its pool, because a role may be named rest
            NodeTarget rest = NodeTarget.role(NodeSet.REST + " of " + NodeSet.ALL);
            return new LinkFault.Partition(
                    at,
                    null,
                    List.of(nodes, Stream.concat(Stream.of(rest), otherClients).toList()));
        }
        if (nodes.stream().noneMatch(MachineTargets::isMachine)) {
            return isolating(nodes, fromClients ? cluster.size() : cluster.replicas(), at);
        }
        List<NodeTarget> clients = range(cluster.replicas(), fromClients ? cluster.size() : 0);
        return isolating(nodes, Stream.concat(MachineTargets.all(cluster).stream(), clients.stream()), at);
    }

    /** Separates {@code nodes} from all other nodes with ids below {@code limit}, until healed. */
    @Internal
    public static LinkFault.Partition isolating(List<NodeTarget> nodes, int limit, Duration at) {
        return isolating(nodes, IntStream.range(0, limit).mapToObj(NodeTarget::node), at);
    }

    private static LinkFault.Partition isolating(List<NodeTarget> nodes, Stream<NodeTarget> all, Duration at) {
        Set<NodeTarget> inside = new LinkedHashSet<>(nodes);
        List<NodeTarget> outside = all.filter(node -> !inside.contains(node)).toList();
        if (outside.isEmpty()) {
            throw new IllegalArgumentException("nodes=" + nodes + " must leave a node to be isolated from");
        }
        return new LinkFault.Partition(at, null, List.of(List.copyOf(inside), outside));
    }
}
