package dev.lockstep.statistics;

import dev.lockstep.node.Internal;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A time series of observations, stored as batch means. Batches start at five observations (White, "An effective
 * truncation heuristic for bias reduction in simulation output", Simulation 69, 1997) and double in size whenever the
 * buffer is full. Memory is therefore bounded for any length, and no observation is discarded.
 *
 * <p>A series may have control variates: quantities with a known true mean that are observed along with it.
 */
public final class ObservationSeries {

    private static final int FIRST_BATCH_SIZE = 5;
    private static final int MAX_BATCHES = 1 << 14;

    private final int columns;
    private final double[] sums;
    private double[] means;
    private long[] endNanos = new long[64];
    private int batches;
    private long batchSize = FIRST_BATCH_SIZE;
    private long inBatch;
    private long count;
    private long firstNanos;

    /** Creates a series without control variates. */
    public ObservationSeries() {
        this(0);
    }

    /** Creates a series with the given number of control variates. */
    public ObservationSeries(int controls) {
        columns = 1 + controls;
        sums = new double[columns];
        means = new double[64 * columns];
    }

    /** Adds an observation to a series without control variates. */
    public void add(long timeNanos, double value) {
        sums[0] += value;
        end(timeNanos);
    }

    /**
     * Adds an observation to a series with control variates.
     *
     * @param controls the values of the control variates; the array is not retained
     */
    public void add(long timeNanos, double value, double[] controls) {
        sums[0] += value;
        for (int control = 1; control < columns; control++) {
            sums[control] += controls[control - 1];
        }
        end(timeNanos);
    }

    /** Returns the number of observations. */
    public long count() {
        return count;
    }

    /** Returns the number of complete batches. */
    int batches() {
        return batches;
    }

    /** Returns the number of observations per batch. */
    long batchSize() {
        return batchSize;
    }

    int controls() {
        return columns - 1;
    }

    /** Returns the mean of a batch. Column 0 is the series itself, followed by the control variates. */
    double mean(int batch, int column) {
        return means[batch * columns + column];
    }

    /** Returns the time of the last observation in a batch. */
    long endNanos(int batch) {
        return endNanos[batch];
    }

    /**
     * Returns whether the warm-up of a steady state is one high period that is in progress at a given time. A batch is high if it
     * exceeds all those of the steady state, and the period ends when a batch falls to the steady mean.
     */
    @Internal
    public boolean isWarmingUpAt(long timeNanos, SteadyState steady) {
        int first = batchAfter(timeNanos);
        int cut = batchAfter(steady.warmUpEndNanos());
        double high = IntStream.range(cut, batches)
                .mapToDouble(batch -> mean(batch, 0))
                .max()
                .orElse(Double.POSITIVE_INFINITY);
        return first < cut
                && mean(first, 0) > high
                && IntStream.range(first, cut)
                        .mapToDouble(batch -> mean(batch, 0))
                        .dropWhile(mean -> mean > steady.mean())
                        .noneMatch(mean -> mean > high);
    }

    private int batchAfter(long timeNanos) {
        return (int) Arrays.stream(endNanos, 0, batches)
                .takeWhile(end -> end <= timeNanos)
                .count();
    }

    /**
     * Summarizes the observations in a time range, assuming that they are evenly spread within each batch. An
     * incomplete last batch is excluded.
     *
     * @param fromNanos the start of the range
     * @param untilNanos the end of the range
     */
    public Stretch between(long fromNanos, long untilNanos) {
        double within = 0;
        double sum = 0;
        long begin = firstNanos;
        for (int batch = 0; batch < batches && begin < untilNanos; batch++) {
            long end = endNanos[batch];
            double overlap = Math.min(end, untilNanos) - Math.max(begin, fromNanos);
            boolean isInstant = end == begin && begin >= fromNanos;
            double share = isInstant ? 1 : overlap > 0 ? overlap / (end - begin) : 0;
            within += share * batchSize;
            sum += share * batchSize * mean(batch, 0);
            begin = end;
        }
        return new Stretch(within, within == 0 ? 0 : sum / within);
    }

    /**
     * A summary of the observations in a time range.
     *
     * @param count the estimated number of observations
     * @param mean their mean, or 0 if there are none
     */
    public record Stretch(double count, double mean) {}

    private void end(long timeNanos) {
        if (count == 0) {
            firstNanos = timeNanos;
        }
        count++;
        inBatch++;
        if (inBatch == batchSize) {
            close(timeNanos);
        }
    }

    private void close(long timeNanos) {
        if (batches == endNanos.length) {
            means = Arrays.copyOf(means, 2 * batches * columns);
            endNanos = Arrays.copyOf(endNanos, 2 * batches);
        }
        for (int column = 0; column < columns; column++) {
            means[batches * columns + column] = sums[column] / inBatch;
            sums[column] = 0;
        }
        endNanos[batches] = timeNanos;
        batches++;
        inBatch = 0;
        if (batches == MAX_BATCHES) {
            mergePairs();
        }
    }

    private void mergePairs() {
        batches /= 2;
        batchSize *= 2;
        for (int batch = 0; batch < batches; batch++) {
            for (int column = 0; column < columns; column++) {
                means[batch * columns + column] = (mean(2 * batch, column) + mean(2 * batch + 1, column)) / 2;
            }
            endNanos[batch] = endNanos[2 * batch + 1];
        }
    }
}
