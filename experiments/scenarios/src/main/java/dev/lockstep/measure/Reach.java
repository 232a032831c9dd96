package dev.lockstep.measure;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.network.LinkSet;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.QuorumRule;
import java.util.BitSet;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How many replicas can work together while faults are in effect. It may say too many, as some faults keep replicas apart
 * without cutting them off, and never too few.
 */
@Internal
public final class Reach {

    private final int replicas;
    private final int size;
    private final Cluster group;
    private final IntUnaryOperator localId;

    /** Overlapping faults with the same loss are evaluated once. */
    private final Multiset<Loss> inEffect = LinkedHashMultiset.create();

    /** All replicas are up, and hear each other. */
    public Reach(Cluster cluster) {
        this(cluster, IntUnaryOperator.identity());
    }

    /**
     * The same for one of several groups.
     *
     * @param localId maps a node that a fault names to its id in the group, or to -1 if it belongs to another group
     */
    Reach(Cluster group, IntUnaryOperator localId) {
        this.replicas = group.replicas();
        this.size = group.size();
        this.group = group;
        this.localId = localId;
    }

    /** A fault begins, with the ids of its nodes. */
    public void begin(Fault fault) {
        Loss loss = loss(fault);
        if (loss != null) {
            inEffect.add(loss);
        }
    }

    /** A fault that has begun is over. */
    public void end(Fault fault) {
        inEffect.remove(loss(fault));
    }

    /** The most replicas that are up and that one of them hears, that one included. */
    public int most() {
        if (inEffect.isEmpty()) {
            return replicas;
        }
        int most = 0;
        for (int node = 0; node < replicas; node++) {
            most = Math.max(most, replicasAmong(heardBy(node)));
        }
        return most;
    }

    /** Whether some client can exchange messages with a replica that receives from a quorum. */
    boolean servesAClient(int quorum) {
        return servesAClient(quorum, null);
    }

    /** The same, counting only the replicas that the protocol's rule admits. */
    boolean servesAClient(int quorum, @Nullable QuorumRule rule) {
        for (int node = 0; node < replicas; node++) {
            BitSet heard = heardBy(node);
            if (!isQuorum(heard, node, quorum, rule)) {
                continue;
            }
            for (int client = heard.nextSetBit(replicas); client >= 0; client = heard.nextSetBit(client + 1)) {
                if (heardBy(client).get(node)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The nodes that a node receives from, itself included; none if it is down. */
    private BitSet heardBy(int node) {
        BitSet heard = new BitSet(size);
        heard.set(0, size);
        for (Loss loss : inEffect.elementSet()) {
            loss.of(node, heard);
        }
        return heard.get(node) ? heard : new BitSet();
    }

    private boolean isQuorum(BitSet heard, int leader, int quorum, @Nullable QuorumRule rule) {
        return rule == null ? replicasAmong(heard) >= quorum : rule.isQuorum(heard.get(0, replicas), leader, quorum);
    }

    private int replicasAmong(BitSet nodes) {
        return nodes.get(0, replicas).cardinality();
    }

    /** Null if the fault disconnects no node of this group, or if its roles are not resolved yet. */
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
            BitSet down = new BitSet();
            FaultType.subjects(fault).forEach(target -> down.set(target.id()));
            return new Down(down);
        }
        LinkSet cut = FaultType.handler(fault).cut(fault, group);
        return cut == null ? null : new Cut(cut);
    }

    /** Takes those away whom a node does not hear. */
    private interface Loss {
        void of(int node, BitSet heard);
    }

    private record Down(BitSet nodes) implements Loss {
        @Override
        public void of(int node, BitSet heard) {
            heard.andNot(nodes);
        }
    }

    private record Cut(LinkSet links) implements Loss {
        @Override
        public void of(int node, BitSet heard) {
            links.removeSenders(node, heard);
        }
    }
}
