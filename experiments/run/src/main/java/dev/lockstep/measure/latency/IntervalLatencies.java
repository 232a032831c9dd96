package dev.lockstep.measure.latency;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import com.google.common.collect.Lists;
import dev.lockstep.measure.LatencyInterval;
import dev.lockstep.measure.LatencyOverTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Latencies bucketed by completion time, for time series and for excluding a warm-up once its end is known. The number
 * of intervals is bounded: they start short, and adjacent ones are merged as the run proceeds. A run that is stopped long
 * before its expected end therefore still has a time series.
 */
public final class IntervalLatencies {

    private static final long MIN_INTERVAL_NANOS = 100_000_000L;
    /** The target number of intervals. */
    private static final int INTERVALS = 100;
    /** The maximum number of intervals, with headroom for operations that complete after the expected time. */
    private static final int MAX_INTERVALS = 128;

    private List<Interval> intervals = new ArrayList<>();
    private long lengthNanos = MIN_INTERVAL_NANOS;

    /** The length that suits the expected end. Every shorter length divides it. */
    private final long expectedLengthNanos;

    private static final class Interval {
        final LatencySample latencies = new LatencySample();
        long unsuccessful;
    }

    /**
     * Creates an empty series.
     *
     * @param expectedNanos the expected end of the load, relative to the start of the run
     */
    public IntervalLatencies(long expectedNanos) {
        expectedLengthNanos = RoundDuration.atLeastNanos(Math.max(MIN_INTERVAL_NANOS, expectedNanos / INTERVALS));
    }

    /** Records a latency. Timestamps may arrive in any order. */
    public void record(long timeNanos, long latencyNanos) {
        at(timeNanos).latencies.add(latencyNanos);
    }

    /** Counts an operation that failed or was abandoned. */
    public void recordUnsuccessful(long timeNanos) {
        at(timeNanos).unsuccessful++;
    }

    /** Returns the latencies of all intervals that start at or after {@code timeNanos}. */
    public LatencySample from(long timeNanos) {
        LatencySample sum = new LatencySample();
        for (int index = 0; index < intervals.size(); index++) {
            if (index * lengthNanos >= timeNanos) {
                intervals.get(index).latencies.addTo(sum);
            }
        }
        return sum;
    }

    /** Returns the start of the interval that contains a time. */
    public long intervalStartNanos(long timeNanos) {
        return timeNanos - timeNanos % Math.max(lengthNanos, expectedLengthNanos);
    }

    /** Returns the series with intervals that suit the expected end. */
    public LatencyOverTime overTime() {
        if (lengthNanos < expectedLengthNanos) {
            merge(Math.toIntExact(expectedLengthNanos / lengthNanos));
        }
        return soFar();
    }

    /** Returns the series with intervals that suit the time that has passed. */
    public LatencyOverTime soFar() {
        return new LatencyOverTime(
                lengthNanos / NANOS_PER_SECOND,
                intervals.stream()
                        .map(interval -> LatencyInterval.of(interval.latencies.recorded(), interval.unsuccessful))
                        .toList());
    }

    /** Returns the interval that contains a time, growing or merging intervals as needed. */
    private Interval at(long timeNanos) {
        while (timeNanos / lengthNanos >= MAX_INTERVALS) {
            merge(nextFactor());
        }
        int index = (int) (timeNanos / lengthNanos);
        while (intervals.size() <= index) {
            intervals.add(new Interval());
        }
        return intervals.get(index);
    }

    /** Returns the smallest factor that leads towards the expected length, or 2 beyond it. */
    private int nextFactor() {
        long remaining = expectedLengthNanos / lengthNanos;
        int factor = 2;
        while (factor < remaining && remaining % factor != 0) {
            factor++;
        }
        return factor;
    }

    private void merge(int factor) {
        intervals = Lists.partition(intervals, factor).stream()
                .map(IntervalLatencies::merged)
                .collect(Collectors.toCollection(ArrayList::new));
        lengthNanos *= factor;
    }

    private static Interval merged(List<Interval> parts) {
        Interval sum = new Interval();
        for (Interval part : parts) {
            part.latencies.addTo(sum.latencies);
            sum.unsuccessful += part.unsuccessful;
        }
        return sum;
    }
}
