package dev.lockstep.metric;

import dev.lockstep.gossip.SpreadTimes;
import dev.lockstep.measure.recording.ReachGauge;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.SpreadMeasure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the delivery times of each row of one run. A pair counts for its receiver, in the period in which its item began. */
final class DeliveryColumns {
    private record Cell(int period, RowKey key) {}

    private final Split split;
    private final RowKeys keys;
    private final long plannedEndNanos;
    private ReachGauge gauge;
    private final Map<Cell, SpreadTimes> selected = new HashMap<>();

    /** The items outside the measurement window, which count if it has none. */
    private final Map<Cell, SpreadTimes> others = new HashMap<>();

    private boolean hasBacklog;

    DeliveryColumns(Split split, RunRecorder.Start run, RowKeys keys) {
        this.split = split;
        this.keys = keys;
        this.plannedEndNanos = run.endNanos();
        this.gauge = run.deliveries().apply(this::add);
    }

    void observe(long timeNanos, int node, ProtocolEvent event) {
        gauge.observer().observe(timeNanos, node, event);
    }

    private void add(SpreadMeasure.Pair pair) {
        if (split.contains(pair.startNanos(), plannedEndNanos)) {
            Cell cell = new Cell(split.indexOf(pair.startNanos(), plannedEndNanos), keys.of(pair.node(), ""));
            (split.isTimed() || pair.isInWindow() ? selected : others)
                    .computeIfAbsent(cell, first -> new SpreadTimes())
                    .add(SpreadTimes.rounded(pair.ageNanos()), pair.isDelivered(), 1);
        }
    }

    /** Ends the run, and returns the keys of its rows. */
    List<RowKey> end(long endNanos) {
        hasBacklog = gauge.endPairs(endNanos);
        gauge = ReachGauge.NONE;
        if (selected.isEmpty()) {
            selected.putAll(others);
        }
        others.clear();
        return selected.keySet().stream().map(Cell::key).toList();
    }

    @Nullable
    Number value(DeliveryStatistic statistic, int period, RowKey key) {
        SpreadTimes times = selected.get(new Cell(period, key));
        return times == null ? null : statistic.of(times, hasBacklog);
    }
}
