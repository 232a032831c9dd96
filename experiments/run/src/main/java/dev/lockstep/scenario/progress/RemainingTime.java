package dev.lockstep.scenario.progress;

import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Extrapolates the remaining time from two paces: that of all work since the JVM's warm-up, and that of the second half of
 * the time. If they disagree, as in a burst, the estimate is the range between them.
 */
final class RemainingTime {
    /**
     * Until a JVM has used this much CPU time, it mostly loads and compiles code, and simulates up to ten times slower than
     * later. On a busy machine, that takes much longer in elapsed time.
     */
    private static final long WARM_UP_CPU_NANOS = 10 * ONE_SECOND_NANOS;

    /** Ends the warm-up of work that mostly waits, as for real threads or other processes. */
    private static final long MAX_WARM_UP_NANOS = 60 * ONE_SECOND_NANOS;

    /** Reading the CPU time is too slow for every poll of a simulation. */
    private static final long CPU_INTERVAL_NANOS = ONE_SECOND_NANOS / 4;

    /** A pace is measured for at least this multiple of the time that the warm-up took. */
    private static final double MIN_MEASURED = 0.5;

    private static final long MIN_ELAPSED_NANOS = 5 * ONE_SECOND_NANOS;

    /** Estimates within this factor are shown as one. */
    private static final double AGREEMENT = 1.5;

    /** Beyond this factor, the work has all but stalled, and the higher estimate means nothing. */
    private static final double STALLED = 30;

    /** Samples are at least this fraction of the elapsed time apart, which bounds their number. */
    private static final double SPACING = 0.02;

    private record Sample(long elapsedNanos, double done) {}

    private static final Sample START = new Sample(0, 0);

    private final LongSupplier cpuNanos;
    private final Deque<Sample> secondHalf = new ArrayDeque<>();
    private boolean isWarm;

    /** The end of the warm-up, or the last time at which it had not ended. */
    private Sample origin = START;

    private Sample halfway = START;
    private Sample latest = START;
    private double total;

    /** Creates an estimator, given the CPU time of the process since its start. */
    RemainingTime(LongSupplier cpuNanos) {
        this.cpuNanos = cpuNanos;
    }

    /** Records the finished work, which is 0 if it is not known, and the current estimate of all work. */
    void record(long elapsedNanos, double done, double all) {
        latest = new Sample(elapsedNanos, done);
        total = all;
        if (!isWarm && elapsedNanos - origin.elapsedNanos >= CPU_INTERVAL_NANOS) {
            isWarm = elapsedNanos >= MAX_WARM_UP_NANOS || cpuNanos.getAsLong() >= WARM_UP_CPU_NANOS;
            origin = latest;
            halfway = latest;
        }
        if (!isWarm) {
            return;
        }
        if (secondHalf.isEmpty() || elapsedNanos - secondHalf.getLast().elapsedNanos > SPACING * elapsedNanos) {
            secondHalf.add(latest);
        }
        while (!secondHalf.isEmpty() && secondHalf.getFirst().elapsedNanos <= elapsedNanos / 2) {
            halfway = secondHalf.removeFirst();
        }
    }

    /** Returns whether both paces finish all the work within a time since its start. */
    boolean endsWithin(long nanos) {
        double left = hasPace() ? Math.max(overallNanos(), recentNanos()) : nanosAtPaceSince(START);
        return latest.elapsedNanos + left < nanos;
    }

    /**
     * Returns a text such as {@code about 12 min left}, or empty if there is no estimate.
     *
     * @param limitNanos the time since the start at which the work is stopped, or 0 if there is none
     */
    Optional<String> text(long limitNanos) {
        if (latest.elapsedNanos < limitNanos && !(estimate().isPresent() && endsWithin(limitNanos))) {
            return Optional.of("time limit in " + rounded(limitNanos - latest.elapsedNanos));
        }
        return estimate();
    }

    private Optional<String> estimate() {
        if (!hasPace() || latest.done >= total) {
            return Optional.empty();
        }
        double low = Math.min(overallNanos(), recentNanos());
        double high = Math.max(overallNanos(), recentNanos());
        if (high <= AGREEMENT * low || rounded(low).equals(rounded(high))) {
            return Optional.of("about " + rounded(recentNanos()) + " left");
        }
        return Optional.of(rounded(low) + (high > STALLED * low ? " or more" : " to " + rounded(high)) + " left");
    }

    private boolean hasPace() {
        return isWarm
                && latest.elapsedNanos >= Math.max(MIN_ELAPSED_NANOS, (1 + MIN_MEASURED) * origin.elapsedNanos)
                && latest.done > origin.done;
    }

    private double overallNanos() {
        return nanosAtPaceSince(origin);
    }

    private double recentNanos() {
        return nanosAtPaceSince(halfway);
    }

    private double nanosAtPaceSince(Sample from) {
        double progress = latest.done - from.done;
        return progress > 0
                ? (total - latest.done) * (latest.elapsedNanos - from.elapsedNanos) / progress
                : Double.POSITIVE_INFINITY;
    }

    /** Returns a duration in the smallest unit that needs at most two digits, such as {@code 12 min}. */
    private static String rounded(double nanos) {
        double seconds = Math.max(1, nanos / ONE_SECOND_NANOS);
        if (seconds < 100) {
            return Math.round(seconds) + " s";
        }
        return seconds < 100 * 60 ? Math.round(seconds / 60) + " min" : Math.round(seconds / 3_600) + " h";
    }
}
