package dev.lockstep.network;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MICRO;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A histogram of the delays that congestion control would have added, by send time and by length. Both scales are logarithmic,
 * so it stays small in a long run, and can still leave out the start-up. Weights are integers, so their sum has no order.
 */
@Internal
public final class OmittedDelays {

    private static final int MANTISSA_BITS = 52;
    private static final int TIME_BITS = 4;
    private static final int DELAY_BITS = 1;
    private static final int DELAY_BUCKETS = 27 << DELAY_BITS;
    private static final double WEIGHT_UNIT = 1e6;

    /** A row for each period, with the messages and then the seconds of each length of delay. */
    private long[] @Nullable [] rows = {};

    private boolean hasLargeMessages;

    /**
     * The traffic that would have been delayed by about the same time.
     *
     * @param messages the expected number of messages
     * @param linkSeconds for how long links carried such messages, summed over the links
     */
    public record Bucket(double delayNanos, double messages, double linkSeconds) {}

    OmittedDelays() {}

    /** Records that a message had several packets, whether or not it would have been delayed. */
    void addLargeMessage() {
        hasLargeMessages = true;
    }

    boolean hasLargeMessages() {
        return hasLargeMessages;
    }

    void add(long sentNanos, double delayNanos, double messages, double linkNanos) {
        if (delayNanos < NANOS_PER_MICRO || messages <= 0) {
            return;
        }
        int period = periodOf(sentNanos / NANOS_PER_SECOND);
        if (period >= rows.length) {
            rows = Arrays.copyOf(rows, 2 * period + 1);
        }
        long[] row = rows[period];
        if (row == null) {
            row = new long[2 * DELAY_BUCKETS];
            rows[period] = row;
        }
        int bucket = Math.min(DELAY_BUCKETS - 1, logarithm(delayNanos / NANOS_PER_MICRO, DELAY_BITS));
        row[bucket] += (long) (messages * WEIGHT_UNIT);
        row[DELAY_BUCKETS + bucket] += (long) (linkNanos / NANOS_PER_SECOND * WEIGHT_UNIT);
    }

    /** Returns the occupied buckets of several histograms, for the periods that begin in an interval. */
    static List<Bucket> sum(List<OmittedDelays> parts, double fromSeconds, double untilSeconds) {
        long[] total = new long[2 * DELAY_BUCKETS];
        for (OmittedDelays part : parts) {
            int last = Math.min(part.rows.length - 1, periodOf(untilSeconds));
            // the period in which a window opens also has the backlog of the start-up
            int first = fromSeconds > 0 ? Math.min(periodOf(fromSeconds) + 1, periodOf(untilSeconds)) : 0;
            for (int period = first; period <= last; period++) {
                long[] row = part.rows[period];
                for (int i = 0; row != null && i < total.length; i++) {
                    total[i] += row[i];
                }
            }
        }
        List<Bucket> buckets = new ArrayList<>();
        for (int i = 0; i < DELAY_BUCKETS; i++) {
            if (total[i] > 0) {
                double middle = Math.scalb(1 + (i % (1 << DELAY_BITS) + 0.5) / (1 << DELAY_BITS), i >> DELAY_BITS);
                buckets.add(new Bucket(
                        middle * NANOS_PER_MICRO, total[i] / WEIGHT_UNIT, total[DELAY_BUCKETS + i] / WEIGHT_UNIT));
            }
        }
        return buckets;
    }

    private static int periodOf(double seconds) {
        return logarithm(1 + Math.max(0, seconds), TIME_BITS);
    }

    /** Returns the exponent and the leading bits of a value of at least 1. */
    private static int logarithm(double value, int bits) {
        return (int) ((Double.doubleToRawLongBits(value) - Double.doubleToRawLongBits(1)) >> (MANTISSA_BITS - bits));
    }
}
