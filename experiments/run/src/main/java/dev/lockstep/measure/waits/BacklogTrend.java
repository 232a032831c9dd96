package dev.lockstep.measure.waits;

/**
 * Tells a backlog that drains from an overload that sustains itself, after the load has stopped. It compares the mean length of the
 * queues in consecutive periods.
 *
 * <p>Queues <em>shrink</em> if they have reached a new low since their peak, twice in a row. A single low also occurs by chance in an
 * overload that never ends.
 */
final class BacklogTrend {

    private static final int LOWS_TO_SHRINK = 2;

    /** A backlog drains if it has become smaller in this many periods, and no queue has reached a new peak meanwhile. */
    private static final int PERIODS_TO_DRAIN = 5;

    /** Queues below these lengths count as empty. */
    private static final double MIN_ENTRIES = 10;

    private static final double MIN_WORK_NANOS = 100e6;

    private final long periodNanos;
    private final Gauge entries = new Gauge(MIN_ENTRIES);
    private final Gauge work = new Gauge(MIN_WORK_NANOS);

    private long periodEndNanos;
    private int samples;
    private boolean hasServed;
    private int periodsSincePeak;
    private int servingPeriodsSincePeak;

    private static final class Gauge {
        final double floor;
        double sum;
        double mean;
        double peak;
        double low;
        int lowsInARow;

        Gauge(double floor) {
            this.floor = floor;
        }

        /** Ends a period, and returns whether it is a new peak. */
        boolean close(int samples) {
            mean = sum / samples < floor ? 0 : sum / samples;
            sum = 0;
            boolean isPeak = mean > peak;
            lowsInARow = mean < low ? lowsInARow + 1 : 0;
            low = isPeak ? mean : Math.min(low, mean);
            peak = Math.max(peak, mean);
            return isPeak;
        }
    }

    BacklogTrend(long periodNanos, long nowNanos) {
        this.periodNanos = periodNanos;
        this.periodEndNanos = nowNanos + periodNanos;
    }

    /** Records that a request of the run has succeeded. */
    void served() {
        hasServed = true;
    }

    /** Adds a sample, and returns whether it ends a period in which queues have shrunk. */
    boolean sample(long nowNanos, GroupLoad.Queues queues) {
        entries.sum += queues.entries();
        work.sum += queues.workNanos();
        samples++;
        if (nowNanos < periodEndNanos) {
            return false;
        }
        boolean entriesPeak = entries.close(samples);
        boolean workPeaks = work.close(samples);
        periodsSincePeak = entriesPeak || workPeaks ? 0 : periodsSincePeak + 1;
        servingPeriodsSincePeak = periodsSincePeak == 0 ? 0 : servingPeriodsSincePeak + (hasServed ? 1 : 0);
        periodEndNanos = nowNanos + periodNanos;
        samples = 0;
        hasServed = false;
        return lowsInARow() >= LOWS_TO_SHRINK;
    }

    private int lowsInARow() {
        return Math.max(entries.lowsInARow, work.lowsInARow);
    }

    /** Returns whether the backlog would drain by itself, so that faster machines only save time. */
    boolean drains() {
        return servingPeriodsSincePeak >= PERIODS_TO_DRAIN
                || Math.min(lowsInARow(), periodsSincePeak) >= PERIODS_TO_DRAIN;
    }

    /** Returns whether work was queued in the last period. */
    boolean hasQueues() {
        return entries.mean > 0 || work.mean > 0;
    }
}
