package dev.lockstep.scenario;

import static dev.lockstep.node.TimeUnits.ONE_SECOND_NANOS;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Extrapolates the remaining time from two paces: that of all work so far, and that of the second half of the time. If
 * they disagree, as after a start-up or in a burst, the estimate is the range between them.
 */
final class RemainingTime {
    /** Before this, the pace is that of the JVM's warm-up. */
    private static final long MIN_ELAPSED_NANOS = 5 * ONE_SECOND_NANOS;

    /** Estimates within this factor are shown as one. */
    private static final double AGREEMENT = 1.5;

    /** Beyond this factor, the work has all but stalled, and the higher estimate means nothing. */
    private static final double STALLED = 30;

    /** Samples are at least this fraction of the elapsed time apart, which bounds their number. */
    private static final double SPACING = 0.02;

    private record Sample(long elapsedNanos, double fraction) {}

    private final Deque<Sample> secondHalf = new ArrayDeque<>();
    private Sample halfway = new Sample(0, 0);
    private Sample latest = halfway;

    /** Records the finished fraction of the work, which is 0 if it is not known. */
    void record(long elapsedNanos, double fraction) {
        latest = new Sample(elapsedNanos, fraction);
        if (secondHalf.isEmpty() || elapsedNanos - secondHalf.getLast().elapsedNanos > SPACING * elapsedNanos) {
            secondHalf.add(latest);
        }
        while (!secondHalf.isEmpty() && secondHalf.getFirst().elapsedNanos <= elapsedNanos / 2) {
            halfway = secondHalf.removeFirst();
        }
    }

    /** Returns whether both paces finish all the work within a time since its start. */
    boolean endsWithin(long nanos) {
        return latest.fraction > 0 && latest.elapsedNanos + Math.max(overallNanos(), recentNanos()) < nanos;
    }

    /** Returns a text such as {@code about 12 min left}, or empty if there is no estimate. */
    Optional<String> text() {
        if (latest.elapsedNanos < MIN_ELAPSED_NANOS || latest.fraction <= 0 || latest.fraction >= 1) {
            return Optional.empty();
        }
        double low = Math.min(overallNanos(), recentNanos());
        double high = Math.max(overallNanos(), recentNanos());
        if (high <= AGREEMENT * low || rounded(low).equals(rounded(high))) {
            return Optional.of("about " + rounded(recentNanos()) + " left");
        }
        return Optional.of(rounded(low) + (high > STALLED * low ? " or more" : " to " + rounded(high)) + " left");
    }

    private double overallNanos() {
        return nanosAtPaceSince(new Sample(0, 0));
    }

    private double recentNanos() {
        return nanosAtPaceSince(halfway);
    }

    private double nanosAtPaceSince(Sample from) {
        double progress = latest.fraction - from.fraction;
        return progress > 0
                ? (1 - latest.fraction) * (latest.elapsedNanos - from.elapsedNanos) / progress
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
