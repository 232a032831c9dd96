package dev.lockstep.measure.cluster;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.network.LinkCount;
import dev.lockstep.network.LinkSet;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks how many replicas can communicate under the active faults. The result is an upper bound, because some faults
 * disrupt communication without cutting links.
 */
@Internal
public final class QuorumConnectivity {

    private final int replicas;
    private final int size;
    private final Cluster group;
    private final IntUnaryOperator localId;

    /** A multiset, so that overlapping faults with the same effect are evaluated once. */
    private final Multiset<Loss> active = LinkedHashMultiset.create();

    /** The sum of the distinct active losses, so that a query does not depend on their number. */
    private final LinkCount reversedCuts;

    private int cuts;
    private final Multiset<Integer> downCounts = LinkedHashMultiset.create();
    private final BitSet down = new BitSet();

    /**
     * An upper bound of {@link #maxConnected} under the active faults. Without it, each event of a cluster that works on without a
     * quorum, as it can if only one type of message is dropped, would search all replicas for one.
     */
    private int connectedAtMost = Integer.MAX_VALUE;

    /** Creates a tracker in which all replicas are up and connected. */
    public QuorumConnectivity(Cluster cluster) {
        this(cluster, IntUnaryOperator.identity());
    }

    /**
     * Creates a tracker for one of several groups.
     *
     * @param localId maps a run-wide node id to its group-local id, or to -1 if the node belongs to another group
     */
    public QuorumConnectivity(Cluster group, IntUnaryOperator localId) {
        this.replicas = group.replicas();
        this.size = group.size();
        this.group = group;
        this.localId = localId;
        this.reversedCuts = new LinkCount(size);
    }

    /** Records the start of a fault whose roles are resolved. */
    public void begin(Fault fault) {
        Loss loss = loss(fault);
        if (loss != null && active.add(loss, 1) == 0) {
            loss.begin(this);
        }
    }

    /** Records the end of a fault that has begun. */
    public void end(Fault fault) {
        Loss loss = loss(fault);
        if (loss != null && active.remove(loss, 1) == 1) {
            loss.end(this);
            connectedAtMost = Integer.MAX_VALUE;
        }
    }

    /** Returns the maximum number of live replicas that any one replica can receive from, including itself. */
    public int maxConnected() {
        if (active.isEmpty()) {
            return replicas;
        }
        int maxConnected = 0;
        for (int node = 0; node < replicas; node++) {
            maxConnected = Math.max(maxConnected, replicasAmong(sendersTo(node)));
        }
        return maxConnected;
    }

    /** Returns why no replica receives from a quorum, or null if one does. */
    public @Nullable String whyNoQuorum(Quorum quorum) {
        return IntStream.range(0, replicas)
                        .anyMatch(node -> quorum.isLedBy(node, sendersTo(node).get(0, replicas)))
                ? null
                : quorum.obstacle(maxConnected());
    }

    /** Returns whether some client can exchange messages with a replica that receives from a quorum. */
    public boolean servesAClient(Quorum quorum) {
        if (connectedAtMost < quorum.fewestReplicas()) {
            return false;
        }
        int mostConnected = 0;
        for (int node = down.nextClearBit(0); node < replicas; node = down.nextClearBit(node + 1)) {
            BitSet senders = sendersTo(node);
            BitSet connected = senders.get(0, replicas);
            mostConnected = Math.max(mostConnected, connected.cardinality());
            if (!quorum.isLedBy(node, connected)) {
                continue;
            }
            for (int client = senders.nextSetBit(replicas); client >= 0; client = senders.nextSetBit(client + 1)) {
                if (sendersTo(client).get(node)) {
                    return true;
                }
            }
        }
        connectedAtMost = mostConnected;
        return false;
    }

    /** Returns whether a leader has links in both directions to a quorum and to some client. */
    public boolean servesAClient(int leader, Quorum quorum) {
        BitSet linked = linkedTo(leader, sendersTo(leader));
        return linked.length() > replicas && quorum.isLedBy(leader, linked.get(0, replicas));
    }

    private BitSet linkedTo(int node, BitSet peers) {
        BitSet linked = (BitSet) peers.clone();
        if (cuts == 0) {
            return linked;
        }
        reversedCuts.removeReceivers(node, linked);
        for (int peer = linked.nextSetBit(0); peer >= 0; peer = linked.nextSetBit(peer + 1)) {
            if (peer != node && reversedCuts.contains(peer, node)) {
                linked.clear(peer);
            }
        }
        return linked;
    }

    public boolean isComplete() {
        return active.isEmpty();
    }

    /** Returns the nodes that {@code node} can receive from, including itself; empty if it is down. */
    private BitSet sendersTo(int node) {
        BitSet senders = new BitSet(size);
        senders.set(0, size);
        senders.andNot(down);
        reversedCuts.removeReceivers(node, senders);
        return senders.get(node) ? senders : new BitSet();
    }

    private int replicasAmong(BitSet nodes) {
        return nodes.get(0, replicas).cardinality();
    }

    /**
     * Returns the connectivity that a fault removes, or null if it disconnects no node of this group or has unresolved
     * roles.
     */
    private @Nullable Loss loss(Fault fault) {
        if (fault.targets().stream().anyMatch(NodeTarget::isRole)) {
            return null;
        }
        return FaultType.handler(fault)
                .restrict(fault, target -> localId.applyAsInt(target.id()) >= 0)
                .map(part -> localLoss(part.aimed(target -> NodeTarget.node(localId.applyAsInt(target.id())))))
                .orElse(null);
    }

    private @Nullable Loss localLoss(Fault fault) {
        if (FaultType.of(fault).nodeState() != FaultType.NodeState.UP) {
            return new Down(FaultType.subjects(fault));
        }
        LinkSet cut = FaultType.handler(fault).unusable(fault, group);
        return cut == null ? null : new Cut(cut);
    }

    /** A loss of connectivity, which adds itself to the sum of the active losses or subtracts itself. */
    private interface Loss {
        void begin(QuorumConnectivity sum);

        void end(QuorumConnectivity sum);
    }

    private record Down(List<NodeTarget> nodes) implements Loss {
        @Override
        public void begin(QuorumConnectivity sum) {
            for (NodeTarget node : nodes) {
                sum.downCounts.add(node.id());
                sum.down.set(node.id());
            }
        }

        @Override
        public void end(QuorumConnectivity sum) {
            nodes.forEach(node -> sum.down.set(node.id(), sum.downCounts.remove(node.id(), 1) > 1));
        }
    }

    private record Cut(LinkSet links) implements Loss {
        @Override
        public void begin(QuorumConnectivity sum) {
            sum.cuts++;
            sum.reversedCuts.add(links.reversed());
        }

        @Override
        public void end(QuorumConnectivity sum) {
            sum.cuts--;
            sum.reversedCuts.remove(links.reversed());
        }
    }
}
