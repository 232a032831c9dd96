package dev.lockstep.report;

import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Table;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.TextTable;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** The labels of the metrics on one page. Terminal output, JSON and CSV use the names instead. */
public final class MetricLabels {

    private final MetricRegistry registry;
    private final Map<String, MetricLabel> byName = new HashMap<>();
    private final Map<String, MetricLabel> derived = new HashMap<>();

    public MetricLabels(MetricRegistry registry) {
        this.registry = registry;
    }

    public MetricLabel of(String name) {
        return byName.computeIfAbsent(name, unseen -> MetricLabel.of(registry, name, derived));
    }

    /** Returns the label with its unit, such as {@code p99 latency (ms)}. */
    public String title(String name) {
        return of(name).title();
    }

    /** Returns a table that maps labels to the names that options and files use. */
    public Table glossary(Collection<String> names) {
        TextTable table = new TextTable().text("metric", "name in options and files", "definition");
        for (String name : names) {
            table.row(
                    title(name),
                    name,
                    registry.find(name).map(Metric::definition).orElse(""));
        }
        return table.toTable();
    }
}
