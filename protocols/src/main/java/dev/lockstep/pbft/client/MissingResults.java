package dev.lockstep.pbft.client;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.ClientMessage.Request;
import dev.lockstep.pbft.PbftTimer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Times the requests that have a quorum of replies but no result. The primary is not at fault then, so the client need
 * not wait for the retry timeout, which must allow for a view change.
 *
 * <p>The wait is as long as the quorum took, which scales with distance and queueing. It is also at least twice as
 * long as recent full results took to follow their digests, which scales with the size of results. It
 * starts again if the replier is still sending replies to earlier requests.
 *
 * <p>The shortest wait is 5 ms, or 150 ms for the client's first large result. The client then requests the result from one
 * other replica. An unordered read whose replies differ is ordered after the same wait.
 */
final class MissingResults {

    /** The minimum wait, which covers a slow sync or a checkpoint at the replier. */
    private static final long MIN_WAIT_NANOS = 5_000_000;

    /** The wait before any large result has arrived: the retransmission timeout of Castro's client. */
    private static final long FIRST_WAIT_NANOS = 150_000_000;

    /** Each large result lowers the longest lag by one part in this many. */
    private static final int DECAY = 16;

    private record Wait(OutstandingRequest lane, long timestamp, int replier, long sinceNanos, long untilNanos) {
        boolean isOver() {
            return !lane.isBusy() || lane.timestamp != timestamp || lane.replier != replier;
        }
    }

    private final PriorityQueue<Wait> waits =
            new PriorityQueue<>(Comparator.comparingLong(Wait::untilNanos).thenComparingLong(Wait::timestamp));

    /** The longest recent time from a quorum of replies to the full result. */
    private long longestLagNanos = FIRST_WAIT_NANOS / 2;

    /** When the timer expires, if it is set. */
    private long timerNanos = Long.MAX_VALUE;

    /** When each replica last replied, and to which request. */
    private final long[] repliedNanos;

    private final long[] repliedTimestamps;

    MissingResults(int replicas) {
        repliedNanos = new long[replicas];
        repliedTimestamps = new long[replicas];
        Arrays.fill(repliedNanos, Long.MIN_VALUE);
    }

    void replied(int replica, long timestamp, long nowNanos) {
        repliedNanos[replica] = nowNanos;
        repliedTimestamps[replica] = timestamp;
    }

    /** Starts a wait for the result of a request. */
    void await(NodeContext context, OutstandingRequest lane) {
        long now = context.monotonicNanos();
        long waitNanos = Math.max(lane.quorumNanos - lane.admittedNanos, 2 * longestLagNanos);
        waits.add(new Wait(lane, lane.timestamp, lane.replier, now, now + Math.max(MIN_WAIT_NANOS, waitNanos)));
        setTimer(context);
    }

    /**
     * Records how long after the quorum a large result arrived. A result from a substitute shows only that the replier
     * may be distant, so it lengthens the wait no further than any distance requires.
     */
    void recordLag(long lagNanos, boolean isFromSubstitute) {
        long nanos = isFromSubstitute ? Math.min(lagNanos, FIRST_WAIT_NANOS) : lagNanos;
        longestLagNanos = Math.max(nanos, longestLagNanos - longestLagNanos / DECAY);
    }

    /** Handles the timer, and passes on each request whose wait has expired. */
    void expire(NodeContext context, Consumer<OutstandingRequest> overdue) {
        for (Wait first = first(); first != null && first.untilNanos <= context.monotonicNanos(); first = first()) {
            waits.remove();
            if (isReplierBusy(first)) {
                await(context, first.lane);
            } else {
                overdue.accept(first.lane);
            }
        }
        timerNanos = Long.MAX_VALUE;
        setTimer(context);
    }

    private boolean isReplierBusy(Wait wait) {
        return wait.replier != Request.ALL
                && repliedNanos[wait.replier] > wait.sinceNanos
                && repliedTimestamps[wait.replier] < wait.timestamp;
    }

    private void setTimer(NodeContext context) {
        Wait first = first();
        if (first != null && first.untilNanos < timerNanos) {
            timerNanos = first.untilNanos;
            context.setTimer(PbftTimer.RESULT, Math.max(0, timerNanos - context.monotonicNanos()));
        }
    }

    private @Nullable Wait first() {
        while (!waits.isEmpty() && waits.element().isOver()) {
            waits.remove();
        }
        return waits.peek();
    }
}
