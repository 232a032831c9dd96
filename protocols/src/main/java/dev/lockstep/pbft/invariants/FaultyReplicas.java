package dev.lockstep.pbft.invariants;

import dev.lockstep.check.Undecided;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.pbft.PbftEvent;
import dev.lockstep.pbft.Quorums;
import java.util.BitSet;
import java.util.List;

/**
 * Tracks the replicas that count as faulty. A replica is faulty if it has lost its state, through disk loss or a
 * restart without persistence. It is also faulty from the time the fault plan makes it Byzantine until it has been
 * rebooted and has completed recovery, if ever. PBFT's guarantees hold as long as at most f replicas are faulty at any
 * time.
 */
public final class FaultyReplicas {

    private final Quorums quorums;
    private final BitSet lostState = new BitSet();
    /** The Byzantine nodes, including clients. */
    private final BitSet byzantine = new BitSet();
    /** The Byzantine nodes that have not been rebooted since they were compromised. */
    private final BitSet deviating = new BitSet();
    /** The replicas that have been faulty at any time. */
    private final BitSet ever = new BitSet();
    /** The replicas that were faulty when the limit f was first exceeded; empty if it never was. */
    private BitSet tooMany = new BitSet();

    public FaultyReplicas(Quorums quorums) {
        this.quorums = quorums;
    }

    /** Processes a node's event. Returns whether the event made a Byzantine replica correct again. */
    public boolean observe(int node, ProtocolEvent event) {
        boolean lostDisk = NodeLifecycle.losesSyncedData(event);
        boolean amnesiac = event instanceof PbftEvent.Recovered recovered && recovered.amnesiac();
        if (node < 0) {
            return false;
        } else if ((lostDisk || amnesiac) && node < quorums.replicas()) {
            lostState.set(node);
        } else if (event instanceof NodeLifecycle.Compromised) {
            byzantine.set(node);
            deviating.set(node);
        } else if (event instanceof NodeLifecycle.Rebooted) {
            deviating.clear(node);
        } else if (event instanceof PbftEvent.RecoveryCompleted && byzantine.get(node) && !deviating.get(node)) {
            byzantine.clear(node);
            return true;
        } else {
            return false;
        }
        BitSet faulty = faulty();
        ever.or(faulty);
        if (tooMany.isEmpty() && faulty.cardinality() > quorums.faulty()) {
            tooMany = faulty;
        }
        return false;
    }

    /** Returns whether more than f replicas have lost their state, which voids all guarantees. */
    boolean tooManyLostState() {
        return lostState.cardinality() > quorums.faulty();
    }

    /** Returns whether a replica or client is Byzantine, and so is not covered by any guarantee. */
    boolean isByzantine(int node) {
        return node >= 0 && byzantine.get(node);
    }

    /** Returns whether a replica has ever been faulty. Messages from that period may still be delivered. */
    boolean wasFaulty(int replica) {
        return ever.get(replica);
    }

    /** Returns the number of replicas that have ever been faulty, not necessarily at the same time. */
    int everFaulty() {
        return ever.cardinality();
    }

    /** Returns the number of replicas that are currently faulty. */
    public int count() {
        return faulty().cardinality();
    }

    /** Returns whether more than f replicas have ever been faulty at the same time. */
    boolean areTooMany() {
        return !tooMany.isEmpty();
    }

    /**
     * Returns the undecided verdict for a check that is partly or fully disabled once more than f replicas are faulty.
     */
    List<Undecided> undecided(String check) {
        if (!areTooMany()) {
            return List.of();
        }
        String cause = tooManyLostState() ? "lost their state" : "were faulty at once";
        return List.of(new Undecided(
                check, "the rest of the run", 0, "more than f = " + quorums.faulty() + " replicas " + cause));
    }

    /** Describes the faulty replicas and the limit f, for use in a violation message. */
    @Override
    public String toString() {
        int f = quorums.faulty();
        String limit = "f = " + f + " of n = " + quorums.replicas();
        if (ever.isEmpty()) {
            return "no replica was faulty in this run; the limit is " + limit;
        }
        String description = "faulty in this run: " + Evidence.names(ever);
        if (areTooMany()) {
            boolean others = !tooMany.equals(ever);
            return description + (others ? ", simultaneously " + Evidence.names(tooMany) : "")
                    + "; the fault plan exceeds " + limit;
        }
        return description + (ever.cardinality() > f ? ", at no time more than " : ", no more than ") + limit;
    }

    private BitSet faulty() {
        BitSet faulty = byzantine.get(0, quorums.replicas());
        faulty.or(lostState);
        return faulty;
    }
}
