package dev.lockstep.pbft;

import java.util.Arrays;

/**
 * How long {@link GapRepair} waits for a slot to commit. Without loss, a late slot means that the cluster has become slower, so the
 * timeout follows the commit times and doubles with each round of requests (Karn's algorithm).
 *
 * <p>Under loss, both rules would drive it to its maximum. A commit time includes the timeouts of the peers that the slot waited for, so
 * the replicas would raise each other's timeouts. And one slot may need a round for each of its three phases. After a loss, the timeout is
 * therefore at most four times the shortest recent commit time, and doubles with every third round. If the last commits took 1, 9 and 30
 * ms, the rounds wait 4, 4, 4, 8, 8, 8, 16 ms, and so on.
 */
final class RepairTimeout {

    private static final int RECENT_COMMITS = 8;
    private static final int TIMES_SHORTEST_COMMIT = 4;
    private static final int PHASES = 3;
    /** The number of timely commits after which the links no longer count as lossy. */
    private static final int COMMITS_TO_FORGET_LOSS = 128;

    private static final int MAX_DOUBLINGS = 20;

    private final long maxNanos;
    private final FetchTimeoutEstimator estimator;
    private final long[] recentNanos = new long[RECENT_COMMITS];
    private int next;
    private long shortestNanos;
    private int commitsUntilLossless;
    private int rounds;

    /** Creates a timeout whose initial and maximum value is {@code maxNanos}. */
    RepairTimeout(long maxNanos) {
        this.maxNanos = maxNanos;
        estimator = new FetchTimeoutEstimator(maxNanos);
        Arrays.fill(recentNanos, maxNanos);
        shortestNanos = maxNanos;
    }

    /** Records the commit time of a slot that was not overdue, and resets the backoff. */
    void addSample(long nanos) {
        estimator.addSample(nanos);
        recentNanos[next] = nanos;
        next = (next + 1) % RECENT_COMMITS;
        shortestNanos = nanos;
        for (long recent : recentNanos) {
            shortestNanos = Math.min(shortestNanos, recent);
        }
        commitsUntilLossless = Math.max(0, commitsUntilLossless - 1);
        rounds = 0;
    }

    /** Records evidence that the links lose messages. */
    void noticeLoss() {
        commitsUntilLossless = COMMITS_TO_FORGET_LOSS;
    }

    /** Records a round of requests. */
    void backOff() {
        rounds = Math.min(PHASES * MAX_DOUBLINGS, rounds + 1);
    }

    long nanos() {
        if (commitsUntilLossless == 0) {
            return doubled(estimator.nanos(), Math.min(MAX_DOUBLINGS, rounds));
        }
        long limit = Math.max(FetchTimeoutEstimator.MIN_NANOS, TIMES_SHORTEST_COMMIT * shortestNanos);
        return doubled(Math.min(estimator.nanos(), limit), rounds / PHASES);
    }

    private long doubled(long nanos, int times) {
        return nanos > maxNanos >> times ? maxNanos : nanos << times;
    }
}
