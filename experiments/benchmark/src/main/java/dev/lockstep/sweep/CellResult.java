package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.metric.MetricRegistry;
import java.util.Map;
import java.util.Optional;

/**
 * The aggregated results of one cell.
 *
 * @param cell the cell
 * @param runs the number of completed runs
 * @param violations the number of runs in which a check failed
 * @param measures the estimate of each metric over the runs in which no check failed, by name, in the order of
 *     {@link RunFigures}
 * @param undecided the number of runs with an undecided check and no failed check
 */
public record CellResult(Cell cell, long runs, long violations, Map<String, Estimate> measures, long undecided) {

    /** Creates a result with no undecided runs. */
    public CellResult(Cell cell, long runs, long violations, Map<String, Estimate> measures) {
        this(cell, runs, violations, measures, 0);
    }

    public CellResult {
        measures = ImmutableMap.copyOf(measures);
    }

    /**
     * Returns the estimate of the metric with the given name or alias, or empty if no run has a value for it.
     *
     * @throws dev.lockstep.data.InvalidInputException if the metric is unknown; the message suggests similar names
     */
    public Optional<Estimate> metric(String name) {
        MetricRegistry metrics = MetricRegistry.of(cell.scenario()).withReported(measures.keySet());
        return Optional.ofNullable(measures.get(metrics.require(name).name()));
    }
}
