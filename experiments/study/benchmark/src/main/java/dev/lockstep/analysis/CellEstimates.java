package dev.lockstep.analysis;

import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Interval;
import dev.lockstep.sweep.QuantileEstimate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Estimates of one metric in one cell, in addition to its mean and t interval.
 *
 * @param cell the cell
 * @param measure the name of the metric
 * @param bootstrap the BCa interval of the mean; null if it was not requested, there are too few runs, or the mean is a lower bound
 * @param quantiles the requested quantiles; empty if no run has the metric
 */
public record CellEstimates(
        Cell cell, String measure, @Nullable Interval bootstrap, List<QuantileEstimate> quantiles) {

    public CellEstimates {
        quantiles = List.copyOf(quantiles);
    }
}
