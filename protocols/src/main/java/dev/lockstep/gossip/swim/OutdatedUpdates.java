package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.ConvergesWithin;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Synchrony;
import java.util.Arrays;

/**
 * Detects when a member adopts an outdated update from a peer. Gossip is best effort, so a member that missed a
 * refutation keeps its suspicion until the timeout. It can then pass it to another member that missed the refutation,
 * whose timeout starts from zero. Each such step can take a whole {@link ConvergenceBound}.
 *
 * <p>The steps are finite, even for a faulty implementation: an update counts once per view, and a suspicion or death
 * counts only if a fault explains the failed probe behind it.
 */
final class OutdatedUpdates implements ConvergesWithin.Setbacks {
    private static final long DOWN = Long.MAX_VALUE;

    private final long sinceNanos;
    private final long settlingNanos;

    /** For each member, the time after which no fault explains a failed probe of it. */
    private final long[] reachableNanos;

    /** For each member, the highest incarnation with a failed probe that a fault explains, or -1. */
    private final int[] unreachableIncarnations;

    /** By member and then by observer, the highest {@link #rank} so far, or 0. Rows are allocated on demand. */
    private final int[][] ranks;

    OutdatedUpdates(SwimOptions options, Cluster cluster, Synchrony synchrony) {
        int replicas = cluster.replicas();
        sinceNanos = synchrony.since().toNanos();
        settlingNanos = options.suspicionNanos(replicas) + options.longestProbeNanos();
        reachableNanos = new long[replicas];
        Arrays.fill(reachableNanos, DOWN);
        unreachableIncarnations = new int[replicas];
        Arrays.fill(unreachableIncarnations, -1);
        ranks = new int[replicas][];
    }

    @Override
    public boolean observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0 || node >= ranks.length) {
            return false;
        }
        if (event instanceof MemberEvent.Suspected suspected) {
            // unlike BeliefChanged, this also reports a suspicion that restarts with a higher incarnation
            return adopt(node, suspected.member(), Status.SUSPECT, suspected.incarnation());
        } else if (event instanceof SwimEvent.BeliefChanged changed) {
            return adopt(node, changed.member(), changed.now(), changed.incarnation()) && !changed.isOwnFinding();
        } else if (event instanceof SwimEvent.ProbeFailed failed) {
            int target = failed.target();
            if (timeNanos <= reachableNanos[target]) {
                unreachableIncarnations[target] = Math.max(unreachableIncarnations[target], failed.incarnation());
            }
            // the suspicion that follows does not come from a peer
            raise(node, target, rank(Status.SUSPECT, failed.incarnation()));
        } else if (event instanceof SwimEvent.Joined) {
            reachableNanos[node] = Math.max(sinceNanos, timeNanos) + settlingNanos;
        } else if (event instanceof SwimEvent.Departed) {
            reachableNanos[node] = DOWN;
        } else if (event instanceof NodeLifecycle.Crashed) {
            reachableNanos[node] = DOWN;
            for (int[] observers : ranks) {
                if (observers != null) {
                    observers[node] = 0;
                }
            }
        }
        return false;
    }

    /** Records an update, and returns whether it is both new to this view and outdated. */
    private boolean adopt(int node, int member, Status status, int incarnation) {
        int rank = rank(status, incarnation);
        int before = raise(node, member, rank);
        if (rank <= before) {
            return false;
        }
        if (reachableNanos[member] == DOWN) {
            // the member's last refutation makes the detection of its crash start again
            return status == Status.ALIVE
                    || (status == Status.SUSPECT && before > 0 && before < rank(Status.ALIVE, incarnation));
        }
        return (status == Status.SUSPECT || status == Status.DEAD) && incarnation <= unreachableIncarnations[member];
    }

    /** Raises an entry of {@link #ranks} and returns its previous value. */
    private int raise(int node, int member, int rank) {
        if (ranks[member] == null) {
            ranks[member] = new int[ranks.length];
        }
        int before = ranks[member][node];
        ranks[member][node] = Math.max(before, rank);
        return before;
    }

    /** Orders the updates about one member by precedence (§4.2). */
    private static int rank(Status status, int incarnation) {
        return 3 * incarnation + (status == Status.ALIVE ? 0 : status == Status.SUSPECT ? 1 : 2);
    }
}
