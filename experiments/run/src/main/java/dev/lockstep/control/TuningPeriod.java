package dev.lockstep.control;

import java.util.OptionalDouble;

/** The operations of consecutive windows in which the options did not change. */
final class TuningPeriod {

    /** A period ends after this many windows even if it has few operations. */
    static final int MAX_WINDOWS = 5;

    private static final int MIN_OPERATIONS = 50;

    /** Operations complete in batches, so a period must span many times those in flight. */
    private static final int MIN_TURNOVERS = 8;

    private final String latencyMetric;
    private int windows;
    private double seconds;
    private long invoked;
    private long succeeded;
    private long pending;
    private double latencySum;

    /** The operations that ended, and at least one for each window with an overdue one. */
    private double decided;

    private double servedInTime;

    TuningPeriod(String latencyMetric) {
        this.latencyMetric = latencyMetric;
    }

    void add(Window window) {
        windows++;
        seconds += window.end().minus(window.start()).toNanos() / 1e9;
        invoked += window.invoked();
        succeeded += window.succeeded();
        pending = window.pending();
        window.successRatio().ifPresent(ratio -> {
            long weight = Math.max(1, window.succeeded() + window.failed());
            decided += weight;
            servedInTime += ratio * weight;
        });
        OptionalDouble latency = window.metric(latencyMetric);
        if (latency.isPresent()) {
            latencySum += latency.getAsDouble() * window.succeeded();
        }
    }

    /** Returns whether the period is long enough to be compared with another. */
    boolean isComplete() {
        return windows >= MAX_WINDOWS
                || (succeeded >= MIN_OPERATIONS && (succeeded >= MIN_TURNOVERS * pending || isUnbalanced()));
    }

    /** Returns whether clearly fewer operations succeeded than were invoked. */
    boolean isOverloaded() {
        return invoked - succeeded > noise();
    }

    /** Returns whether a backlog shrank. */
    boolean isDraining() {
        return succeeded - invoked > noise();
    }

    /** Returns whether latency reflects a backlog instead of the options. */
    boolean isUnbalanced() {
        return isOverloaded() || isDraining();
    }

    /** Returns whether a smaller fraction succeeded within the deadline than in another period, by three standard errors. */
    boolean isLessAvailableThan(TuningPeriod other) {
        if (decided == 0 || other.decided == 0) {
            return false;
        }
        double pooled = (servedInTime + other.servedInTime) / (decided + other.decided);
        double error = Math.sqrt(pooled * (1 - pooled) * (1 / decided + 1 / other.decided));
        return other.servedInTime / other.decided - servedInTime / decided > 3 * error;
    }

    /** Three standard deviations of a Poisson count. */
    private double noise() {
        return 3 * Math.sqrt((double) Math.max(invoked, succeeded));
    }

    int windows() {
        return windows;
    }

    long succeeded() {
        return succeeded;
    }

    double offeredLoad() {
        return invoked / seconds;
    }

    double throughput() {
        return succeeded / seconds;
    }

    /** Returns the mean of the windows' latency metric, weighted by operations; infinite if none succeeded. */
    double latencyMillis() {
        return succeeded == 0 ? Double.POSITIVE_INFINITY : latencySum / succeeded;
    }
}
