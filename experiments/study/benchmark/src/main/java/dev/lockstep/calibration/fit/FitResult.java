package dev.lockstep.calibration.fit;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.syntax.FormatHeader;
import dev.lockstep.store.LockstepVersion;
import java.util.List;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.StatUtils;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of fitting costs to benchmark results. Throughput is in operations per second, and an error is a factor
 * of at least 1.
 *
 * @param model the contents of the cost file
 * @param isPoor whether the model misses a fitted point by more than {@link #POOR_ERROR}
 * @param unmeasured further benchmarks on which the fits disagree, widest range first
 */
public record FitResult(
        FittedCosts model,
        boolean isPoor,
        List<ParameterRange> parameters,
        List<Point> fitted,
        List<Point> heldOut,
        List<Unmeasured> unmeasured,
        List<String> warnings) {

    public static final double POOR_ERROR = 1.3;

    /** The value of the best fit, and the extremes of all equally good fits. */
    public record Range(double best, double min, double max) {

        static Range of(List<Fit> bestFirst, ToDoubleFunction<Parameters> value) {
            double[] values =
                    bestFirst.stream().map(Fit::parameters).mapToDouble(value).toArray();
            return new Range(values[0], StatUtils.min(values), StatUtils.max(values));
        }

        double spread() {
            return max / min;
        }
    }

    /** A parameter is determined if it matters to a point, and the fits agree on it. */
    public record ParameterRange(String name, Range nanos, boolean isDetermined) {}

    /**
     * A measured throughput and its simulation.
     *
     * @param leaveOneOutError the error of a fit to the other points; null for a lower bound or a held-out point
     */
    public record Point(
            String source,
            Benchmark benchmark,
            double measured,
            boolean isLowerBound,
            Range simulated,
            double error,
            @Nullable Double leaveOneOutError) {}

    /** The predicted throughput of a benchmark. */
    public record Unmeasured(Benchmark benchmark, Range simulated) {}

    /** Returns whether the fitted points cover the value size of a benchmark. If not, its range may be far too narrow. */
    public boolean covers(Benchmark benchmark) {
        return model.measuredSizes() == null || model.measuredSizes().contains(benchmark.valueBytes());
    }

    /** Returns the text of the cost file. */
    public String costFile() {
        return LockstepMapper.yaml().write(FormatHeader.COSTS.prependTo(model, LockstepVersion.current()));
    }
}
