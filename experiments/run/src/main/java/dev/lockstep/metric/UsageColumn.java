package dev.lockstep.metric;

import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.measure.recording.UsageGauge;
import dev.lockstep.measure.recording.UsageGauge.Resource;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.DoubleStream;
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

    /** The position of each row in the readings, if the rows have labels. */
    private final @Nullable Map<RowKey, Integer> rows;

    /** The boundary of the last reading. */
    private long readNanos;

    UsageColumn(Split split, Resource resource, UsageGauge.Source gauges, RunRecorder.Start run, RowKeys keys) {
        this.split = split;
        isBytes = resource == Resource.DISK_BYTES;
        untilNanos = Math.min(split.untilNanos(), run.endNanos());
        UsageGauge ofRun = split.isTimed() ? null : gauges.ofRun(resource).orElse(null);
        UsageGauge ofPeriods = split.isTimed() || !split.labels().isEmpty()
                ? gauges.ofPeriods(resource).orElse(null)
                : null;
        LabelledGauge labelled = split.labels().isEmpty() || ofPeriods == null
                ? null
                : new LabelledGauge(
                        ofPeriods, ofRun, isBytes, keys, run.cluster().replicas());
        rows = labelled == null ? null : labelled.rows();
        gauge = labelled != null ? labelled : split.isTimed() ? ofPeriods : ofRun;
    }

    /** Returns the gauge that must learn of each change of labels, if the run is in progress. */
    Optional<LabelledGauge> labelled() {
        return gauge instanceof LabelledGauge labelled ? Optional.of(labelled) : Optional.empty();
    }

    /** Returns the keys of the rows with labels. */
    Set<RowKey> keys() {
        return rows == null ? Set.of() : rows.keySet();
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

    void sample(long nowNanos) {
        labelled().ifPresent(labelled -> labelled.cut(nowNanos));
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
        return split.dividesNodes() ? values : new double[] {values[values.length - 1]};
    }

    /** Completes the last period, which includes the last instant of the run. */
    void end(long endNanos) {
        if (gauge == null) {
            return;
        }
        if (!split.isTimed() || (readNanos < endNanos && endNanos <= nextBoundaryNanos())) {
            sample(endNanos);
        } else if (isBytes && !periods.isEmpty() && readNanos == endNanos) {
            double[] last = periods.getLast();
            labelled().ifPresent(labelled -> labelled.cut(endNanos));
            double[] rest = selected(gauge.read());
            for (int index = 0; index < last.length; index++) {
                rest[index] = DoubleStream.of(last[index], rest[index])
                        .filter(Double::isFinite)
                        .reduce(Double::sum)
                        .orElse(Double.NaN);
            }
            periods.set(periods.size() - 1, rest);
        }
        gauge = null;
    }

    /** Returns the value of a row. Clients have none. */
    @Nullable
    Number value(int period, RowKey key) {
        if (period >= periods.size()) {
            return null;
        }
        double[] values = periods.get(period);
        int index = rows != null ? rows.getOrDefault(key, -1) : Math.max(0, key.node());
        int count = rows == null && split.isByNode() ? values.length - 1 : values.length;
        if (index < 0 || index >= count || Double.isNaN(values[index])) {
            return null;
        }
        double value = values[index];
        if (isBytes) {
            return (long) value;
        }
        return value;
    }
}
