package dev.lockstep.metric;

import dev.lockstep.measure.recording.CostListener;
import dev.lockstep.measure.recording.RunRecorder;
import dev.lockstep.measure.recording.UsageGauge;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Metric;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The metrics of a {@link MetricRecorder} that describe replicas instead of single events: utilization, costs and delivery times. */
final class NodeColumns {
    private final Split split;
    private final List<Metric> metrics;
    private final RunRecorder.Start run;
    private final RowKeys keys;
    private final SignalWindow window;
    private final SortedMap<Integer, UsageColumn> usage = new TreeMap<>();
    private final List<LabelledGauge> labelled = new ArrayList<>();
    private final @Nullable CostColumns costs;
    private final @Nullable DeliveryColumns deliveries;

    NodeColumns(Split split, List<Metric> metrics, RunRecorder.Start run, RowKeys keys) {
        this.split = split;
        this.metrics = metrics;
        this.run = run;
        this.keys = keys;
        this.window = new SignalWindow(run);
        boolean needsHeap = metrics.stream().anyMatch(metric -> ProtocolCost.HEAP.equals(metric.recipe()));
        this.costs =
                metrics.stream().anyMatch(NodeColumns::isCost) ? new CostColumns(split, run, keys, needsHeap) : null;
        this.deliveries =
                metrics.stream().anyMatch(NodeColumns::isDelivery) ? new DeliveryColumns(split, run, keys) : null;
    }

    static boolean computes(Metric metric) {
        return UsageColumn.resourceOf(metric) != null || isCost(metric) || isDelivery(metric);
    }

    static boolean isCost(Metric metric) {
        return metric.recipe() instanceof ProtocolCost;
    }

    static boolean isDelivery(Metric metric) {
        return DeliveryStatistic.of(metric) != null;
    }

    Optional<CostListener> costs() {
        return Optional.ofNullable(costs);
    }

    void watch(UsageGauge.Source source) {
        for (int column = 0; column < metrics.size(); column++) {
            UsageGauge.Resource resource = UsageColumn.resourceOf(metrics.get(column));
            if (resource != null) {
                usage.put(column, new UsageColumn(split, resource, source, run, keys));
            }
        }
        usage.values().forEach(column -> column.labelled().ifPresent(labelled::add));
    }

    long nextSampleNanos() {
        return usage.values().stream()
                .mapToLong(UsageColumn::nextSampleNanos)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    void sample(long nowNanos) {
        for (UsageColumn column : usage.values()) {
            if (column.nextSampleNanos() == nowNanos) {
                column.sample(nowNanos);
            }
        }
    }

    /** Observes an event, before it changes any labels. */
    void observe(long timeNanos, int node, ProtocolEvent event) {
        if (deliveries != null) {
            deliveries.observe(timeNanos, node, event);
        }
        if (!split.isTimed()) {
            labelled.forEach(gauge -> gauge.enter(timeNanos, window.contains(timeNanos)));
        }
    }

    /** Accounts for a replica whose labels are about to change. */
    void changing(long timeNanos, int replica) {
        labelled.forEach(gauge -> gauge.cut(timeNanos));
        if (costs != null) {
            costs.changing(timeNanos, replica);
        }
    }

    void succeeded(long timeNanos) {
        if (costs != null) {
            costs.succeeded(timeNanos);
        }
    }

    /** Ends the run, and returns the keys of the rows that have values. */
    List<RowKey> end(long endNanos, boolean hasWindow) {
        List<RowKey> rows = new ArrayList<>();
        for (UsageColumn column : usage.values()) {
            column.end(endNanos);
            rows.addAll(column.keys());
        }
        if (!usage.isEmpty() && labelled.isEmpty()) {
            IntStream.range(0, run.cluster().replicas()).forEach(replica -> rows.add(keys.of(replica, "")));
        }
        labelled.clear();
        rows.addAll(costs == null ? List.of() : costs.end(endNanos, hasWindow));
        rows.addAll(deliveries == null ? List.of() : deliveries.end(endNanos));
        return rows;
    }

    /** Returns the value of a metric that this class {@link #computes}. */
    @Nullable
    Number value(int period, RowKey key, int column) {
        Metric metric = metrics.get(column);
        DeliveryStatistic statistic = DeliveryStatistic.of(metric);
        if (deliveries != null && statistic != null) {
            return deliveries.value(statistic, period, key);
        } else if (costs != null && metric.recipe() instanceof ProtocolCost cost) {
            return costs.value(cost, period, key);
        }
        UsageColumn used = usage.get(column);
        return used == null ? null : used.value(period, key);
    }
}
