package dev.lockstep.memory;

import java.util.Arrays;

/**
 * The trend of a series of sizes. Its first quarter is left to settle, and the rest is divided into blocks. The
 * <em>floor</em> of a block is its smallest value, which compactions and draining queues keep low, and a leak raises.
 */
public final class Trend {

    /** The number of values that gives four to each block. With fewer, noise could look like growth. */
    public static final int MIN_VALUES = 32;

    private static final int BLOCKS = 6;

    /** Growth that falls below this fraction of its earlier rate is that of a structure which is filling. */
    private static final double STEADY_RATE = 0.75;

    /** The factor by which a size must grow while the time doubles, to count as unsettled. A leak's is up to 2. */
    private static final double UNSETTLED_FACTOR = 1.4;

    private static final double NANOS_PER_MINUTE = 60e9;

    private final long[] nanos;
    private final long[] values;
    private final int first;
    private final int blocks;

    /** Creates the trend of at least three values, with the times at which they were sampled. */
    public Trend(long[] nanos, long[] values) {
        this.nanos = nanos;
        this.values = values;
        this.first = settled(values.length);
        this.blocks = Math.min(BLOCKS, values.length - first);
    }

    /** Returns the index of the first value that a trend examines. */
    public static int settled(int count) {
        return count / 4;
    }

    /** Returns whether the floor rises in every block, by more than the noise, and without slowing down. */
    public boolean risesSteadily() {
        if (!rises()) {
            return false;
        }
        return lateRate() >= STEADY_RATE * rate(0, span()) && hasRisenInLastBlock();
    }

    /** Returns the highest steady growth per minute that the late part of the series could account for. */
    public double steadyGrowthPerMinute() {
        return Math.min(growthPerMinute(), lateRate() / STEADY_RATE);
    }

    /** Returns whether the floor rises in every block, by more than the noise. */
    public boolean rises() {
        for (int block = 1; block < blocks; block++) {
            if (floor(block) <= floor(block - 1) || (block >= 2 && floor(block) <= upperQuartile(block - 2))) {
                return false;
            }
        }
        return true;
    }

    /** Returns by how much the last values exceed all of the first half, or 0 if that is less than the size varied before. */
    long lateGain() {
        int count = values.length;
        long gain = lowest(count - 2, count) - highest(0, count / 2);
        return gain >= highest(first, count / 2) - lowest(first, count / 2) ? gain : 0;
    }

    /** Returns whether the last two values exceed all but the last five. */
    boolean endsAtNewHigh() {
        return lowest(values.length - 2, values.length) > highest(0, values.length - 5);
    }

    /** Returns whether each of the last two quarters ends above all that preceded it. A buffer that was enlarged once does not. */
    boolean gainsRepeatedly() {
        int count = values.length;
        int split = count - count / 4;
        return lowest(split - 2, split) > highest(0, count / 2) && lowest(count - 2, count) > highest(0, split);
    }

    /** Returns whether the whole series rises steadily, or its second half does, beyond all earlier values. */
    boolean endsInSteadyRise() {
        return risesSteadily()
                || (values.length >= 2 * MIN_VALUES
                        && lateGain() > 0
                        && from(values.length / 2).risesSteadily());
    }

    private Trend from(int index) {
        return new Trend(
                Arrays.copyOfRange(nanos, index, values.length), Arrays.copyOfRange(values, index, values.length));
    }

    /** Returns whether the size is far above all earlier ones at the middle, and again at the end. */
    boolean isUnsettled() {
        int count = values.length;
        return values[count / 2 - 1] > UNSETTLED_FACTOR * highest(0, count / 4)
                && lowest(count - 2, count) > UNSETTLED_FACTOR * highest(0, count / 2);
    }

    /** Returns whether the size rises through the last quarter, beyond all earlier values, as a leak that began late does. */
    boolean risesLately() {
        int count = values.length;
        int from = count - count / 4;
        return lowest(count - 2, count) > highest(0, from) && from(from).rises();
    }

    /** Returns the growth of the floor, which is negative if it falls. */
    public long growth() {
        return floor(blocks - 1) - floor(0);
    }

    public double growthPerMinute() {
        return rate(0, blocks - 1);
    }

    /** Returns the difference between the largest and the smallest value after the first quarter. */
    long range() {
        return highest(first, values.length) - lowest(first, values.length);
    }

    /** Returns the time between the first and the last block. */
    double minutes() {
        return (nanos[start(blocks - 1)] - nanos[first]) / NANOS_PER_MINUTE;
    }

    long last() {
        return values[values.length - 1];
    }

    /** A cache that became full in the last block has a rising floor, but constant values at the end. */
    private boolean hasRisenInLastBlock() {
        int from = start(blocks - 1);
        int middle = (from + values.length) / 2;
        return values.length - from < 4 || highest(middle, values.length) > lowest(middle, values.length);
    }

    private double lateRate() {
        return rate(blocks - 1 - span(), blocks - 1);
    }

    /** Returns the number of blocks over which the early and the late rate are measured. */
    private int span() {
        return Math.max(1, blocks / 3);
    }

    private double rate(int fromBlock, int toBlock) {
        return (floor(toBlock) - floor(fromBlock))
                * NANOS_PER_MINUTE
                / (nanos[start(toBlock)] - nanos[start(fromBlock)]);
    }

    private int start(int block) {
        return first + block * (values.length - first) / blocks;
    }

    private long floor(int block) {
        return lowest(start(block), start(block + 1));
    }

    private long upperQuartile(int block) {
        long[] sorted = Arrays.copyOfRange(values, start(block), start(block + 1));
        Arrays.sort(sorted);
        return sorted[3 * sorted.length / 4];
    }

    private long lowest(int from, int to) {
        return Arrays.stream(values, from, to).min().orElse(0);
    }

    private long highest(int from, int to) {
        return Arrays.stream(values, from, to).max().orElse(0);
    }
}
