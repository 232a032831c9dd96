package dev.lockstep.pbft;

import static dev.lockstep.node.NodeAssertions.checkAtMost;

import dev.lockstep.pbft.RecoveryMessage.ReplyStable;
import dev.lockstep.pbft.ViewMessage.Held;
import java.util.Arrays;
import java.util.List;

/**
 * The estimation protocol of proactive recovery (TOCS §5.3). From the replies of its peers, a recovering replica
 * derives an upper bound on its own progress had it been correct, and detects stored state that is provably corrupted.
 *
 * <p>At most f replicas are faulty, including this one if its disk is corrupted. Stored state is therefore corrupted if
 * it could be genuine only with f other faulty replicas.
 */
final class Estimation {

    /** Marks a value for which too few replies have arrived. */
    static final long UNKNOWN = -1;

    private final Quorums quorums;
    private final int self;
    /** The lowest checkpoint c reported by each replica, or {@link #UNKNOWN}. */
    private final long[] checkpoints;
    /** The highest pre-prepared sequence number p reported by each replica. */
    private final long[] prePrepared;
    /** The highest view reported by each replica, or {@link #UNKNOWN}. */
    private final long[] views;
    /** The checkpoints in each replica's latest reply. */
    private final List<Held>[] held;

    /** Creates an estimation with no replies. The caller adds this replica's own values like any other reply. */
    @SuppressWarnings("unchecked")
    Estimation(Quorums quorums, int self) {
        this.quorums = quorums;
        this.self = self;
        checkpoints = new long[quorums.replicas()];
        prePrepared = new long[quorums.replicas()];
        views = new long[quorums.replicas()];
        held = new List[quorums.replicas()];
        Arrays.fill(checkpoints, UNKNOWN);
        Arrays.fill(views, UNKNOWN);
        Arrays.fill(held, List.of());
    }

    /** Records a reply, retaining the lowest c, the highest p and the highest view for each replica. */
    void add(ReplyStable reply) {
        int replica = reply.replica();
        long before = checkpoints[replica];
        checkpoints[replica] = before == UNKNOWN ? reply.checkpoint() : Math.min(before, reply.checkpoint());
        prePrepared[replica] = Math.max(prePrepared[replica], reply.prePrepared());
        held[replica] = reply.checkpoints();
        recordView(replica, reply.view());
    }

    /** Records that a replica has reached at least the given view. */
    void recordView(int replica, long view) {
        views[replica] = Math.max(views[replica], view);
    }

    /**
     * Returns c_M, an upper bound on this replica's stable checkpoint had it been correct, or {@link #UNKNOWN} if more
     * replies are needed. A quorum must report {@code c <= c_M}; it intersects the quorum of any stable checkpoint in a
     * correct replica. In addition, f + 1 replicas must report {@code p >= c_M}, or a faulty replica could prolong the
     * recovery arbitrarily.
     */
    long latestStable() {
        long best = UNKNOWN;
        for (long candidate : checkpoints) {
            if (candidate != UNKNOWN && (best == UNKNOWN || candidate < best) && isSupported(candidate)) {
                best = candidate;
            }
        }
        return best;
    }

    /**
     * Returns whether this replica cannot have requested the given view while correct. A correct replica moves to a
     * view only after a quorum requested the previous view, or after another correct replica requested this one.
     * Neither is possible if a quorum of other replicas has not reached the previous view.
     *
     * <p>In the paper, a replica retains its view only if f + 1 others have reached it, so a correct replica may return
     * to a view below a view-change message that it signed. That is safe in the paper because new keys invalidate the
     * message. Here signatures remain valid.
     */
    boolean refutesView(long view) {
        int behind = 0;
        for (int replica = 0; replica < views.length; replica++) {
            behind += replica != self && views[replica] != UNKNOWN && views[replica] < view - 1 ? 1 : 0;
        }
        return behind >= quorums.quorum();
    }

    /** Returns the highest view reached by f + 1 other replicas, and hence by a correct one. */
    long view() {
        long[] others = views.clone();
        others[self] = UNKNOWN;
        Arrays.sort(others);
        return Math.max(0, others[others.length - quorums.weak()]);
    }

    /** Returns whether f + 1 other replicas agree on a different digest for the given checkpoint. */
    boolean refutesState(Held own) {
        for (List<Held> reported : held) {
            for (Held other : reported) {
                if (other.sequence() == own.sequence()
                        && other.digest() != own.digest()
                        && othersWith(other) >= quorums.weak()) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Asserts the condition without which a correct replica could take its own state for corrupted. */
    void checkEstimate(long estimate) {
        long covered = Arrays.stream(checkpoints)
                .filter(reported -> reported != UNKNOWN && reported <= estimate)
                .count();
        checkAtMost(quorums.quorum(), covered, "the estimate covers the checkpoints of a quorum");
    }

    private int othersWith(Held checkpoint) {
        int count = 0;
        for (int replica = 0; replica < held.length; replica++) {
            count += replica != self && held[replica].contains(checkpoint) ? 1 : 0;
        }
        return count;
    }

    private boolean isSupported(long candidate) {
        int atOrBelow = 0;
        int reached = 0;
        for (int replica = 0; replica < checkpoints.length; replica++) {
            if (checkpoints[replica] != UNKNOWN) {
                atOrBelow += checkpoints[replica] <= candidate ? 1 : 0;
                reached += prePrepared[replica] >= candidate ? 1 : 0;
            }
        }
        return atOrBelow >= quorums.quorum() && reached >= quorums.weak();
    }
}
