package dev.lockstep.sweep;

import dev.lockstep.metric.MetricRegistry;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/** Sums up the runs of one cell as they come in. */
final class CellStatistics {

    private final Cell cell;
    private final MetricRegistry metrics;
    private final Map<String, SummaryStatistics> measures = new LinkedHashMap<>();
    private long runs;
    private long violations;
    private long undecided;

    CellStatistics(Cell cell, MetricRegistry metrics) {
        this.metrics = metrics;
        this.cell = cell;
    }

    /** Adds a run. One in which a check failed was cut short: it counts, and its figures do not. */
    void add(SweepRun run) {
        runs++;
        if (!run.result().held()) {
            violations++;
            return;
        }
        undecided += run.result().isDecided() ? 0 : 1;
        RunFigures.of(run.result())
                .forEach((name, value) -> measures.computeIfAbsent(name, key -> new SummaryStatistics())
                        .addValue(value.doubleValue()));
    }

    CellResult result() {
        Map<String, Estimate> estimates = new LinkedHashMap<>();
        MetricRegistry reported = metrics.withReported(measures.keySet());
        measures.forEach((name, sample) ->
                estimates.put(name, Estimate.ofMetric(reported.require(name).unit(), sample)));
        return new CellResult(cell, runs, violations, estimates, undecided);
    }
}
