package dev.lockstep.metric;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;

/**
 * How a recording divides a run into rows.
 *
 * @param isTimed if false, a row covers the measurement window, except for the metrics of the whole run
 * @param untilNanos exclusive
 */
@Internal
public record Split(
        boolean isTimed, long fromNanos, long untilNanos, long stepNanos, boolean isByNode, boolean isByKind) {
    /** One row for the run. */
    public static final Split NONE = new Split(false, 0, Long.MAX_VALUE, Long.MAX_VALUE, false, false);

    private static final int MAX_ROWS = 1_000_000;

    public Split every(Duration interval) {
        if (interval.isNegative() || interval.isZero()) {
            throw new InvalidInputException("every=" + DurationText.format(interval) + " must be positive");
        }
        return new Split(true, fromNanos, untilNanos, nanos(interval), isByNode, isByKind);
    }

    public Split between(Duration from, Duration until) {
        if (from.isNegative() || from.compareTo(until) >= 0) {
            throw new InvalidInputException("from=" + DurationText.format(from)
                    + " must be 0 or more, and before until=" + DurationText.format(until));
        }
        return new Split(true, nanos(from), nanos(until), stepNanos, isByNode, isByKind);
    }

    private static long nanos(Duration time) {
        return time.compareTo(Duration.ofNanos(Long.MAX_VALUE)) < 0 ? time.toNanos() : Long.MAX_VALUE;
    }

    public Split byNode() {
        return new Split(isTimed, fromNanos, untilNanos, stepNanos, true, isByKind);
    }

    public Split byKind() {
        return new Split(isTimed, fromNanos, untilNanos, stepNanos, isByNode, true);
    }

    /** Returns whether a time is covered. The last instant of a run belongs to the period that ends with it. */
    public boolean contains(long timeNanos, long endNanos) {
        long nanos = Math.min(timeNanos, endNanos - 1);
        return nanos >= fromNanos && nanos < untilNanos;
    }

    /** Returns the number of periods of a run that ends at this time. The last may be shorter. */
    long periods(long endNanos) {
        return endNanos <= fromNanos ? 0 : (Math.min(untilNanos, endNanos) - fromNanos - 1) / stepNanos + 1;
    }

    /** Returns the rows of one run, if each node has one kind. */
    public double rows(Scenario scenario) {
        return (double) periods(scenario.duration().toNanos())
                * (isByNode ? scenario.cluster().size() : 1);
    }

    /** Rejects a table that is too large. */
    public static void requireRows(double rows) {
        if (rows > MAX_ROWS) {
            throw new InvalidInputException(
                    "rows=" + NumberFormats.integer((long) rows) + " must be at most " + NumberFormats.integer(MAX_ROWS)
                            + " in a table: choose a longer interval, a shorter period or fewer runs");
        }
    }
}
