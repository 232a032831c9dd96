package dev.lockstep.measure;

import static dev.lockstep.node.TimeUnits.NANOS_PER_MILLI;

import java.util.function.IntToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The operations that completed in one interval of a run, regardless of when they began.
 *
 * @param succeeded the number of successful operations
 * @param p50Millis their median latency; null if none succeeded
 * @param p99Millis their 99th percentile latency; null if none succeeded
 * @param maxMillis their maximum latency; null if none succeeded
 * @param unsuccessful the number of failed or abandoned operations
 */
public record LatencyInterval(
        long succeeded,
        @Nullable Double p50Millis,
        @Nullable Double p99Millis,
        @Nullable Double maxMillis,
        long unsuccessful) {

    static LatencyInterval withoutSuccess(long unsuccessful) {
        return new LatencyInterval(0, null, null, null, unsuccessful);
    }

    static LatencyInterval of(long succeeded, IntToLongFunction percentileNanos, long unsuccessful) {
        return new LatencyInterval(
                succeeded,
                percentileNanos.applyAsLong(50) / NANOS_PER_MILLI,
                percentileNanos.applyAsLong(99) / NANOS_PER_MILLI,
                percentileNanos.applyAsLong(100) / NANOS_PER_MILLI,
                unsuccessful);
    }
}
