package dev.lockstep.measure.cluster;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One quantity of each machine over time, in a bounded number of rows and intervals. */
@Internal
public final class MachineSeries {

    private static final int INTERVALS = 50;
    private static final int MAX_ROWS = 128;
    private static final double PRECISION = 10_000;

    private final int machines;
    private final long intervalNanos;
    private final IntToDoubleFunction source;

    /** The value of each machine's counter at the last sample, or null if the source is a gauge. */
    private final double @Nullable [] counted;

    /** The finished intervals. The last interval is never among them, because it lasts until the run ends. */
    private final List<double[]> columns = new ArrayList<>();

    private long sampledNanos;

    private MachineSeries(int machines, Duration duration, IntToDoubleFunction source, boolean isCounter) {
        this.machines = machines;
        this.intervalNanos = intervalNanos(duration);
        this.source = source;
        this.counted = isCounter ? new double[machines] : null;
    }

    /** Returns a series of the value that each machine has at the end of an interval. */
    static MachineSeries ofGauge(int machines, Duration duration, IntToDoubleFunction gauge) {
        return new MachineSeries(machines, duration, gauge, false);
    }

    /** Returns a series of the growth per second of each machine's counter. */
    public static MachineSeries ofCounter(int machines, Duration duration, IntToDoubleFunction counter) {
        return new MachineSeries(machines, duration, counter, true);
    }

    /** Returns the length of an interval. It is a multiple of the slices in which a simulation advances. */
    public static long intervalNanos(Duration duration) {
        return UnavailableGroups.intervalNanos(duration) * (UnavailableGroups.INTERVALS / INTERVALS);
    }

    /** Returns the number of machines that share a row. */
    public static int machinesPerRow(int machines) {
        return Math.ceilDiv(machines, MAX_ROWS);
    }

    /** Finishes the intervals that have ended, given that the source has not changed since the first of them ended. */
    void catchUp(long nowNanos) {
        while (columns.size() < INTERVALS - 1 && (columns.size() + 1) * intervalNanos <= nowNanos) {
            sample((columns.size() + 1) * intervalNanos);
        }
    }

    /** Finishes the intervals that have ended, with the mean since the previous sample. */
    public void sample(long nowNanos) {
        long finished = Math.min(INTERVALS - 1, nowNanos / intervalNanos);
        if (finished <= columns.size()) {
            return;
        }
        double[] column = column(nowNanos, true);
        sampledNanos = nowNanos;
        while (columns.size() < finished) {
            columns.add(column);
        }
    }

    private double[] column(long nowNanos, boolean isSample) {
        int perRow = machinesPerRow(machines);
        double[] column = new double[Math.ceilDiv(machines, perRow)];
        for (int machine = 0; machine < machines; machine++) {
            double value = source.applyAsDouble(machine);
            if (counted != null) {
                double growth = value - counted[machine];
                counted[machine] = isSample ? value : counted[machine];
                value = growth * NANOS_PER_SECOND / (nowNanos - sampledNanos);
            }
            column[machine / perRow] = Math.max(column[machine / perRow], Math.rint(value * PRECISION) / PRECISION);
        }
        return column;
    }

    /** Returns the values by row and interval, limited to {@code max}. The run may continue afterwards. */
    public List<List<Double>> rows(long endNanos, double max) {
        List<double[]> all = new ArrayList<>(columns);
        if (endNanos > sampledNanos) {
            double[] last = column(endNanos, false);
            while (all.size() < INTERVALS && all.size() * intervalNanos < endNanos) {
                all.add(last);
            }
        }
        return IntStream.range(0, all.isEmpty() ? 0 : all.get(0).length)
                .mapToObj(row ->
                        all.stream().map(column -> Math.min(max, column[row])).toList())
                .toList();
    }
}
