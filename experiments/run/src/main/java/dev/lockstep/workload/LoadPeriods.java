package dev.lockstep.workload;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import com.google.common.primitives.Longs;
import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The intervals in which a workload invokes operations. Each includes its start and excludes its end. */
@Internal
public final class LoadPeriods {
    /** Starts and ends in turn, strictly ascending. */
    private final long[] boundsNanos;

    /** How far a trace can move the end of the first period. */
    private final long latestFirstEndNanos;

    private LoadPeriods(long[] boundsNanos, long latestFirstEndNanos) {
        this.boundsNanos = boundsNanos;
        this.latestFirstEndNanos = latestFirstEndNanos;
    }

    /** Returns one period that never ends. */
    public static LoadPeriods since(Duration start) {
        return new LoadPeriods(new long[] {start.toNanos(), Long.MAX_VALUE}, 0);
    }

    /** Returns the periods of a workload between two times. */
    public static LoadPeriods of(Workload workload, Duration from, Duration until) {
        RangeSet<Long> periods = TreeRangeSet.create();
        List<Workload> phases = workload instanceof Phases several ? several.phases() : List.of(workload);
        for (Workload phase : phases) {
            long startNanos = Math.max(from.toNanos(), phase.start().toNanos());
            // a script has no rate, so alone it is measured until the run ends
            long endNanos =
                    Math.min(until.toNanos(), workload instanceof Script ? Long.MAX_VALUE : endOfPhaseNanos(phase));
            if (startNanos < endNanos) {
                periods.add(Range.closedOpen(startNanos, endNanos));
            }
        }
        long[] boundsNanos = periods.asRanges().stream()
                .flatMapToLong(period -> LongStream.of(period.lowerEndpoint(), period.upperEndpoint()))
                .toArray();
        return new LoadPeriods(
                boundsNanos, phases.get(0) instanceof Trace trace ? Math.min(until.toNanos(), stopNanos(trace)) : 0);
    }

    /** Returns whether the first period is that of a trace, and could end later. */
    public boolean canExtend() {
        return !isEmpty() && boundsNanos[1] < latestFirstEndNanos;
    }

    /** Returns the periods after a trace that is the first phase has waited for the cluster. */
    public LoadPeriods after(TraceDelayed delay) {
        if (!canExtend()) {
            return this;
        }
        long[] delayed = boundsNanos.clone();
        delayed[1] = Math.min(delayed[1] + delay.nanos(), latestFirstEndNanos);
        if (delayed.length > 2 && delayed[1] == delayed[2]) {
            delayed = Longs.concat(new long[] {delayed[0]}, Arrays.copyOfRange(delayed, 3, delayed.length));
        }
        return new LoadPeriods(delayed, latestFirstEndNanos);
    }

    private static long stopNanos(Workload phase) {
        Duration stop = phase.stop();
        return stop == null ? Long.MAX_VALUE : stop.toNanos();
    }

    private static long endOfPhaseNanos(Workload phase) {
        long stopNanos = stopNanos(phase);
        if (phase instanceof Script script) {
            return script.last().toNanos() + 1;
        } else if (phase instanceof Trace trace) {
            // the last arrival is followed by the mean interval, like every other
            List<TraceRow> rows = trace.rows();
            long lastNanos = rows.getLast().atNanos();
            long spanNanos = lastNanos - rows.get(0).atNanos();
            long instants = 1
                    + IntStream.range(1, rows.size())
                            .filter(row ->
                                    rows.get(row).atNanos() > rows.get(row - 1).atNanos())
                            .count();
            return instants == 1
                    ? stopNanos
                    : Math.min(stopNanos, trace.start().toNanos() + lastNanos + spanNanos / (instants - 1));
        }
        return stopNanos;
    }

    public boolean isEmpty() {
        return boundsNanos.length == 0;
    }

    /** Returns the start of the first period, or 0. */
    public long startNanos() {
        return isEmpty() ? 0 : boundsNanos[0];
    }

    /** Returns the end of the last period, or 0. */
    public long endNanos() {
        return isEmpty() ? 0 : boundsNanos[boundsNanos.length - 1];
    }

    public boolean contains(long timeNanos) {
        return boundsUpTo(timeNanos) % 2 == 1;
    }

    /** Returns the first start or end after a time, or {@link Long#MAX_VALUE}. */
    public long nextBoundNanos(long timeNanos) {
        int next = boundsUpTo(timeNanos);
        return next < boundsNanos.length ? boundsNanos[next] : Long.MAX_VALUE;
    }

    /** Returns the time under load between two times. */
    public long nanosBetween(long fromNanos, long untilNanos) {
        long nanos = 0;
        for (int i = 0; i < boundsNanos.length; i += 2) {
            nanos += Math.max(0, Math.min(untilNanos, boundsNanos[i + 1]) - Math.max(fromNanos, boundsNanos[i]));
        }
        return nanos;
    }

    private int boundsUpTo(long timeNanos) {
        int found = Arrays.binarySearch(boundsNanos, timeNanos);
        return found < 0 ? -found - 1 : found + 1;
    }
}
