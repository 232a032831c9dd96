package dev.lockstep.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import java.util.Map;
import java.util.Optional;

/**
 * The aggregated results of one cell.
 *
 * @param cell the cell
 * @param runs the number of completed runs
 * @param violations the number of runs in which a check failed
 * @param measures the estimate of each metric that every run has, by name, in the order of {@link RunFigures}; empty if a check
 *     failed
 * @param undecided the number of runs without a failed check that have an undecided one, examined nothing, or have a fault whose role
 *     stayed vacant
 * @param coverage internal: the number of runs that have each metric and no failed check
 */
public record CellResult(
        Cell cell,
        long runs,
        long violations,
        Map<String, Estimate> measures,
        long undecided,
        @Internal Map<String, Long> coverage) {

    @Internal
    public CellResult {
        measures = ImmutableMap.copyOf(measures);
        coverage = ImmutableMap.copyOf(coverage);
    }

    /**
     * Returns the estimate of the metric with the given name or alias, or empty unless every run has a value for it.
     *
     * @throws dev.lockstep.data.InvalidInputException if the metric is unknown; the message suggests similar names
     */
    public Optional<Estimate> metric(String name) {
        MetricRegistry metrics = MetricRegistry.of(cell.scenario()).withReported(coverage.keySet());
        return Optional.ofNullable(measures.get(metrics.require(name).name()));
    }
}
