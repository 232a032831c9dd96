package dev.lockstep.metric;

import dev.lockstep.measure.UsageGauge;
import dev.lockstep.measure.UsageGauge.Resource;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A metric of a table that is read from the counters of a simulation at the end of each period. */
final class UsageColumn {
    private final Split split;
    private final boolean isBytes;
    private final long untilNanos;

    /** The readings; unless the table is split by node, only their totals. */
    private final List<double[]> periods = new ArrayList<>();

    /** Null if the resource is unlimited, and after the run. */
    private @Nullable UsageGauge gauge;

    /** The boundary of the last reading. */
    private long readNanos;

    UsageColumn(Split split, Resource resource, UsageGauge.Source gauges, long plannedEndNanos) {
        this.split = split;
        isBytes = resource == Resource.DISK_BYTES;
        untilNanos = Math.min(split.untilNanos(), plannedEndNanos);
        gauge = (split.isTimed() ? gauges.ofPeriods(resource) : gauges.ofRun(resource)).orElse(null);
    }

    static @Nullable Resource resourceOf(Metric metric) {
        if (metric.recipe() != null || YieldingMetrics.takes(metric, metric.name())) {
            return null;
        }
        return switch (metric.name()) {
            case "cpuMaxShare" -> Resource.CPU;
            case "networkCardMaxShare" -> Resource.NIC;
            case "diskMaxShare" -> Resource.DISK;
            case "diskBytes" -> Resource.DISK_BYTES;
            default -> null;
        };
    }

    /** A sync at a boundary belongs to the next period, like any event, so bytes are read just before it. */
    long nextSampleNanos() {
        return gauge == null || !split.isTimed() || readNanos >= untilNanos
                ? Long.MAX_VALUE
                : nextBoundaryNanos() - (isBytes ? 1 : 0);
    }

    private long nextBoundaryNanos() {
        return readNanos < split.fromNanos()
                ? split.fromNanos()
                : readNanos + Math.min(split.stepNanos(), untilNanos - readNanos);
    }

    void sample() {
        UsageGauge source = Objects.requireNonNull(gauge);
        if (readNanos < split.fromNanos()) {
            source.readInto(beforeFirstPeriod -> {});
        } else {
            int period = periods.size();
            periods.add(new double[0]);
            source.readInto(values -> periods.set(period, selected(values)));
        }
        readNanos = nextBoundaryNanos();
    }

    private double[] selected(double[] values) {
        return split.isByNode() ? values : new double[] {values[values.length - 1]};
    }

    /** Completes the last period, which includes the last instant of the run. */
    void end(long endNanos) {
        if (gauge == null) {
            return;
        }
        if (!split.isTimed() || (readNanos < endNanos && endNanos <= nextBoundaryNanos())) {
            sample();
        } else if (isBytes && !periods.isEmpty() && readNanos == endNanos) {
            double[] last = periods.getLast();
            double[] rest = selected(gauge.read());
            Arrays.setAll(last, index -> last[index] + rest[index]);
        }
        gauge = null;
    }

    /** Returns the value of a replica, or of all for -1. Clients have none. */
    @Nullable
    Number value(int period, int node) {
        if (period >= periods.size() || node >= periods.get(period).length - 1) {
            return null;
        }
        double value = periods.get(period)[Math.max(0, node)];
        if (isBytes) {
            return (long) value;
        }
        return value;
    }
}
