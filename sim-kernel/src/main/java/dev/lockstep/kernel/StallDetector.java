package dev.lockstep.kernel;

import dev.lockstep.check.InvariantViolation;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Ends a run whose events no longer advance virtual time, however many events a healthy run has. It watches one
 * node loop and reads only that node loop's counters, so its verdict does not depend on threads.
 *
 * <p>A burst, such as an all-to-all exchange at one instant, is wide but shallow: it has a few events for each one that
 * is pending. A stall is deep. The pace is therefore measured over a window in which all pending events could have been
 * replaced many times. A message storm never completes such a window, and is recognized by its backlog instead.
 *
 * <p>The {@code event-limit} check: virtual time does not stall, and a run has no more events than its
 * {@code eventLimit}.
 */
final class StallDetector {
    /** The events between two samples. A prime, so that a cycle of events is sampled at all of its positions. */
    static final int SAMPLE_EVENTS = 1_021;

    private static final long WINDOW_EVENTS = 4_000_000;
    private static final long WINDOW_EVENTS_PER_PENDING = 256;

    /** No real server handles ten million events per second in one thread. */
    private static final long MIN_NANOS_PER_EVENT = 100;

    /** A run that ends within this many more events is left to end. */
    private static final double AFFORDABLE_EVENTS = 1e9;

    /** A timer that re-arms itself at once advances time by its CPU cost: by default, 1 µs for two events. */
    private static final long MIN_NANOS_PER_TIMER_EVENT = 1_500;

    private static final double AFFORDABLE_TIMER_EVENTS = 2e7;

    /** With fewer events per action, the workload drives the timers. */
    private static final long SPIN_EVENTS_PER_ACTION = 100;

    private static final long BACKLOG = 4_000_000;

    /** Two all-to-all phases of 256 concurrent instances. */
    private static final long BACKLOG_PER_PAIR = 512;

    /** Under overload, each operation may leave a few messages at each node. */
    private static final long BACKLOG_PER_ACTION_AND_NODE = 4;

    /** Node loops divide the constant allowances, because all may stall together, but into no more parts than this. */
    private static final int MAX_PARTS = 100;

    private final long endNanos;
    private final int parts;
    private final Map<Integer, Long> samplesByNode = new TreeMap<>();
    private final Map<Integer, Long> timeoutsByNode = new TreeMap<>();
    private long nodes;
    private long actions;
    private boolean limitsBacklog;
    private long windowStartNanos;
    private long windowEvents;
    private long windowActions;
    private long peakPending;

    /** Creates the detector of one node loop; {@code partitioning} is null if it is the only one. */
    StallDetector(long endNanos, @Nullable Partitioning partitioning) {
        this.endNanos = endNanos;
        // the load and the peers of a logical process can be in the others
        this.limitsBacklog = partitioning == null || partitioning.lookaheadNanos() == Long.MAX_VALUE;
        this.parts = partitioning == null ? 1 : Math.min(partitioning.count(), MAX_PARTS);
    }

    void nodeAdded() {
        nodes++;
    }

    void actionPerformed() {
        actions++;
        windowActions++;
    }

    /** Disables the limit on the backlog, because the inbox of a paused node grows for as long as the pause lasts. */
    void nodePaused() {
        limitsBacklog = false;
    }

    /**
     * Takes a sample, and returns a violation if the run has stalled.
     *
     * @param node the node of the latest event
     * @param isTimeout whether that event was a timeout
     * @param scheduled the number of events in the queue
     * @param messages the number of messages in flight or in an inbox
     */
    @Nullable
    InvariantViolation sample(long nowNanos, int node, boolean isTimeout, long scheduled, long messages) {
        double explained = (double) nodes * (BACKLOG_PER_PAIR * nodes + BACKLOG_PER_ACTION_AND_NODE * actions);
        if (limitsBacklog && messages > (double) BACKLOG / parts + explained) {
            return violation(
                    "message-storm",
                    "message storm: " + messages + " messages are pending among " + nodes
                            + " nodes, far more than the workload explains");
        }
        peakPending = Math.max(peakPending, scheduled + messages);
        windowEvents += SAMPLE_EVENTS;
        samplesByNode.merge(node, 1L, Long::sum);
        timeoutsByNode.merge(node, isTimeout ? 1L : 0L, Long::sum);
        return windowEvents < WINDOW_EVENTS / parts + WINDOW_EVENTS_PER_PENDING * peakPending
                ? null
                : endWindow(nowNanos);
    }

    private @Nullable InvariantViolation endWindow(long nowNanos) {
        long elapsedNanos = nowNanos - windowStartNanos;
        double eventsLeft = elapsedNanos == 0
                ? Double.POSITIVE_INFINITY
                : (double) (endNanos - nowNanos) * windowEvents / elapsedNanos;
        boolean isTooFast = elapsedNanos <= ofBusiestNode(samplesByNode) * MIN_NANOS_PER_EVENT;
        boolean isTimerSpinning = elapsedNanos <= ofBusiestNode(timeoutsByNode) * MIN_NANOS_PER_TIMER_EVENT
                && windowEvents > SPIN_EVENTS_PER_ACTION * windowActions;
        if ((isTooFast && eventsLeft >= AFFORDABLE_EVENTS)
                || (isTimerSpinning && eventsLeft >= AFFORDABLE_TIMER_EVENTS)) {
            return violation(
                    "stalled",
                    "virtual time has stalled: the last " + windowEvents + " steps advanced it by " + elapsedNanos
                            + " ns");
        }
        windowStartNanos = nowNanos;
        windowEvents = 0;
        peakPending = 0;
        windowActions = 0;
        timeoutsByNode.clear();
        samplesByNode.clear();
        return null;
    }

    private static long ofBusiestNode(Map<Integer, Long> samples) {
        return SAMPLE_EVENTS * Collections.max(samples.values());
    }

    private static InvariantViolation violation(String rule, String detail) {
        return new InvariantViolation("event-limit", detail + "; if that is intended, set eventLimit to a number")
                .rule(rule);
    }
}
