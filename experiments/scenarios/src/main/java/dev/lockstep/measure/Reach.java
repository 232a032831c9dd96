package dev.lockstep.measure;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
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
    private final IntUnaryOperator localId;
    private final List<Effect> inEffect = new ArrayList<>();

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
        this.localId = localId;
    }

    /** A fault begins, with the ids of its nodes. */
    public void begin(Fault fault) {
        Loss loss = loss(fault);
        if (loss != null) {
            inEffect.add(new Effect(fault, loss));
        }
    }

    /** A fault that has begun is over. */
    public void end(Fault fault) {
        for (int i = 0; i < inEffect.size(); i++) {
            if (inEffect.get(i).fault.equals(fault)) {
                inEffect.remove(i);
                return;
            }
        }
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
        for (int node = 0; node < replicas; node++) {
            BitSet heard = heardBy(node);
            if (replicasAmong(heard) < quorum) {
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
        for (Effect effect : inEffect) {
            effect.loss.of(node, heard);
        }
        return heard.get(node) ? heard : new BitSet();
    }

    private int replicasAmong(BitSet nodes) {
        return nodes.get(0, replicas).cardinality();
    }

    /** Null if it takes nobody away, or nobody knows whom: who plays a role is told when the fault begins. */
    private @Nullable Loss loss(Fault fault) {
        boolean[] isAimed = {true};
        fault.aimed(target -> {
            isAimed[0] &= !target.isRole();
            return target;
        });
        if (!isAimed[0]) {
            return null;
        } else if (takesAway(fault)) {
            int down = localId.applyAsInt(((NodeFault) fault).node().id());
            return down < 0 ? null : (node, heard) -> heard.clear(down);
        } else if (fault instanceof LinkFault.Isolate isolate) {
            BitSet alone = ids(List.of(isolate.node()));
            return (node, heard) -> lose(alone.get(node) ? heard : alone, node, heard);
        } else if (fault instanceof LinkFault.Partition partition) {
            return apart(partition.groups().stream().map(this::ids).toList());
        } else if (fault instanceof LinkFault.OneWay oneWay) {
            BitSet from = ids(oneWay.from());
            BitSet to = ids(oneWay.to());
            // an empty list stands for all others
            return (node, heard) -> {
                if (oneWay.to().isEmpty() || to.get(node)) {
                    lose(oneWay.from().isEmpty() ? heard : from, node, heard);
                }
            };
        }
        return null;
    }

    /** A replica that cannot write is as useless to a quorum as one that is down. */
    private static boolean takesAway(Fault fault) {
        return fault instanceof NodeFault.Crash
                || fault instanceof NodeFault.Pause
                || fault instanceof NodeFault.Stall
                || fault instanceof NodeFault.DiskErrors
                || fault instanceof NodeFault.DiskFull;
    }

    /** Who is in a group hears no others that are in one, unless they share a group. */
    private static Loss apart(List<BitSet> groups) {
        BitSet named = new BitSet();
        groups.forEach(named::or);
        return (node, heard) -> {
            if (named.get(node)) {
                BitSet others = (BitSet) named.clone();
                groups.stream().filter(group -> group.get(node)).forEach(others::andNot);
                heard.andNot(others);
            }
        };
    }

    /** Takes those away that are lost to a node, which always hears itself. */
    private static void lose(BitSet lost, int node, BitSet heard) {
        boolean isUp = heard.get(node);
        heard.andNot(lost);
        heard.set(node, isUp);
    }

    private BitSet ids(List<NodeTarget> targets) {
        BitSet ids = new BitSet();
        targets.stream()
                .mapToInt(NodeTarget::id)
                .map(localId)
                .filter(id -> id >= 0)
                .forEach(ids::set);
        return ids;
    }

    /** Takes those away whom a node does not hear. */
    private interface Loss {
        void of(int node, BitSet heard);
    }

    private record Effect(Fault fault, Loss loss) {}
}
