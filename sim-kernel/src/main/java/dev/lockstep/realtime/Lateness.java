package dev.lockstep.realtime;

import org.HdrHistogram.Histogram;

/**
 * The delay of message deliveries beyond the arrival times that the network model chose, which is the host's own timing
 * error. The delays are rounded up by less than 1%.
 *
 * @param deliveries the number of delivered messages
 * @param p50Nanos the median delay, in nanoseconds
 * @param p99Nanos the 99th percentile
 * @param maxNanos the maximum
 */
public record Lateness(long deliveries, long p50Nanos, long p99Nanos, long maxNanos) {
    static Lateness of(Histogram nanos) {
        return new Lateness(
                nanos.getTotalCount(),
                nanos.getValueAtPercentile(50),
                nanos.getValueAtPercentile(99),
                nanos.getMaxValue());
    }
}
