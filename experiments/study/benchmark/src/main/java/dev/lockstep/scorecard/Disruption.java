package dev.lockstep.scorecard;

import com.google.common.base.CaseFormat;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/** The faults of the scorecard. They target roles, so they mean the same for every protocol. */
public enum Disruption {
    /** The leader crashes, loses unsynced writes, and restarts. */
    LEADER_CRASH("leader crash", 1),
    /** The leader is partitioned from the other replicas and from half of the clients. The other clients reach both sides. */
    MINORITY_PARTITION("minority partition", 3),
    /** The replicas are partitioned into groups of at most half of them, each with a subset of the clients. */
    MAJORITY_PARTITION("no majority", 2),
    /** All links drop messages. */
    PACKET_LOSS("5 % packet loss", 1),
    /** The leader forges the values in all its messages. */
    BYZANTINE_LEADER("Byzantine leader", 1);

    /** The faults that every protocol is expected to survive safely. */
    public static final List<Disruption> BENIGN =
            List.of(LEADER_CRASH, MINORITY_PARTITION, MAJORITY_PARTITION, PACKET_LOSS);

    private static final double LOSS = 0.05;

    private final String label;
    private final int fewestNodes;

    Disruption(String label, int fewestNodes) {
        this.label = label;
        this.fewestNodes = fewestNodes;
    }

    public String label() {
        return label;
    }

    /** Returns the prefix used in criterion names. */
    public String key() {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.LOWER_CAMEL, name());
    }

    int fewestNodes() {
        return fewestNodes;
    }

    Fault fault(Cluster cluster, Duration at, Duration lasts) {
        Faults faults = Faults.at(at);
        return switch (this) {
            case LEADER_CRASH -> new NodeFault.Crash(NodeTarget.role("leader"), at, lasts, DiskFate.LOSE_UNSYNCED);
            case MINORITY_PARTITION -> new LinkFault.Partition(at, lasts, leaderApart(cluster));
            case MAJORITY_PARTITION -> new LinkFault.Partition(at, lasts, withoutMajority(cluster));
            case PACKET_LOSS -> faults.loss(LOSS).lasting(lasts);
            case BYZANTINE_LEADER -> faults.leader().byzantine("forged-values").lasting(lasts);
        };
    }

    /** Returns the crash of the first client's home, in a cluster with a client per replica. */
    static Fault crashAtFirstClient(Cluster cluster, Duration at, Duration lasts) {
        int home = cluster.places().localReplicas().homeOf(cluster.replicas(), any -> true, 0);
        return new NodeFault.Crash(NodeTarget.node(home), at, lasts, DiskFate.LOSE_UNSYNCED);
    }

    /** Clients are partitioned too, because in some protocols replicas never talk to each other. */
    private static List<List<NodeTarget>> leaderApart(Cluster cluster) {
        List<NodeTarget> minority = new ArrayList<>(List.of(NodeTarget.role("leader")));
        minority.addAll(nodes(cluster, node -> cluster.isClient(node) && node % 2 == 0));
        // a partition removes the holder of a role from the groups that list its id
        return List.of(minority, nodes(cluster, node -> true));
    }

    /** A client is on the side of its home: a replica in its region, or else replica i modulo their number for client i. */
    private static List<List<NodeTarget>> withoutMajority(Cluster cluster) {
        int size = cluster.replicas() / 2;
        IntUnaryOperator home = node -> cluster.isReplica(node)
                ? node
                : cluster.places().localReplicas().homeOf(node, any -> true, node % cluster.replicas());
        return IntStream.rangeClosed(0, (cluster.replicas() - 1) / size)
                .mapToObj(group -> nodes(cluster, node -> home.applyAsInt(node) / size == group))
                .toList();
    }

    private static List<NodeTarget> nodes(Cluster cluster, IntPredicate condition) {
        return IntStream.range(0, cluster.size())
                .filter(condition)
                .mapToObj(NodeTarget::node)
                .toList();
    }
}
