package dev.lockstep.measure.cluster;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.measure.window.Startup;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Counts the unavailable groups over time. As in {@link Startup}, a group's first election is not counted, unless a
 * fault delays it or it never becomes available.
 */
final class UnavailableGroups {

    static final int INTERVALS = 200;

    private final int groups;
    private final long intervalNanos;
    private final BitSet started = new BitSet();
    private final BitSet unavailable = new BitSet();
    private final int[] peaks = new int[INTERVALS];
    private int count;
    private long nowNanos;
    private double groupNanos;

    UnavailableGroups(int groups, Duration duration) {
        this.groups = groups;
        this.intervalNanos = intervalNanos(duration);
    }

    static long intervalNanos(Duration duration) {
        return Math.max(1, duration.toNanos() / INTERVALS);
    }

    /** Accounts for the time until an event. A count that changes again within an instant is therefore ignored. */
    void advanceTo(long timeNanos) {
        if (timeNanos <= nowNanos) {
            return;
        }
        if (count > 0) {
            groupNanos += (double) count * (timeNanos - nowNanos);
            for (int interval = intervalOf(nowNanos); interval <= intervalOf(timeNanos - 1); interval++) {
                peaks[interval] = Math.max(peaks[interval], count);
            }
        }
        nowNanos = timeNanos;
    }

    private int intervalOf(long timeNanos) {
        return (int) Math.min(INTERVALS - 1, timeNanos / intervalNanos);
    }

    boolean isStarting(int group) {
        return !started.get(group);
    }

    void endStartup(int group) {
        started.set(group);
    }

    void update(int group, boolean isAvailable) {
        if (isAvailable) {
            started.set(group);
        }
        if (started.get(group) && unavailable.get(group) == isAvailable) {
            unavailable.flip(group);
            count += isAvailable ? -1 : 1;
        }
    }

    /** Returns the peak of each interval so far. */
    List<Integer> peaks() {
        int neverStarted = groups - started.cardinality();
        return IntStream.rangeClosed(0, intervalOf(Math.max(0, nowNanos - 1)))
                .mapToObj(interval -> peaks[interval] + neverStarted)
                .toList();
    }

    void report(Measure.Report report) {
        double neverStarted = groups - started.cardinality();
        report.put(
                LeaderMeasure.UNAVAILABLE_MAX,
                peaks().stream().mapToInt(Integer::intValue).max().orElseThrow());
        report.put(
                LeaderMeasure.UNAVAILABLE_SECONDS,
                LowerBound.when(count + neverStarted > 0, (groupNanos + neverStarted * nowNanos) / NANOS_PER_SECOND));
    }
}
