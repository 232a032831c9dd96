package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.metric.MetricRegistry;
import java.util.Map;
import java.util.Optional;

/**
 * What the runs of one cell gave.
 *
 * @param cell the cell
 * @param runs number of runs that have ended
 * @param violations in how many of them a check failed
 * @param measures figures by name, over the runs in which no check failed: those of {@link RunFigures} in their order
 * @param undecided in how many of the runs no check failed and some came to no answer
 */
public record CellResult(Cell cell, long runs, long violations, Map<String, Estimate> measures, long undecided) {

    /** A result in which every check was decided. */
    public CellResult(Cell cell, long runs, long violations, Map<String, Estimate> measures) {
        this(cell, runs, violations, measures, 0);
    }

    /** Copies the measures. */
    public CellResult {
        measures = ImmutableMap.copyOf(measures);
    }

    /**
     * The estimate of a metric, by name or alias; empty if no run has a value.
     *
     * @throws dev.lockstep.data.InvalidInputException with the closest names, if the metric is unknown
     */
    public Optional<Estimate> metric(String name) {
        MetricRegistry metrics = MetricRegistry.of(cell.scenario()).withReported(measures.keySet());
        return Optional.ofNullable(measures.get(metrics.require(name).name()));
    }
}
