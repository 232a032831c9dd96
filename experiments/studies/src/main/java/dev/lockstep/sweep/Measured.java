package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.util.Map;

/**
 * The value of a metric in one run, with what the run shows about the values of other seeds. It is no
 * {@link Number}, so that no conversion drops a mark. {@link MetricSample} turns the marks of the seeds into those of
 * their mean.
 *
 * @param isLowerBound whether the true value is higher
 * @param cliff how far the value can jump if a few more or fewer requests are slow; 0 if it is not next to a cliff
 * @param dependsOnLeader whether the value depends on the region in which a leader was elected
 */
@Internal
public record Measured(double value, boolean isLowerBound, double cliff, boolean dependsOnLeader) {

    /** Returns a value, which may be a {@link LowerBound}, about whose run nothing else is known. */
    public static Measured of(Number value) {
        return new Measured(value.doubleValue(), value instanceof LowerBound, 0, false);
    }

    /** Returns the value, or a huge one for a lower bound. An order statistic that this changes is a lower bound too. */
    public double highestPossible() {
        return isLowerBound ? Float.MAX_VALUE : value;
    }

    /** Returns a value, which may be a {@link LowerBound}, that has the risks of the named metric in a run. */
    public static Measured in(SweepRun run, String metric, Number value) {
        return IntervalRisks.of(run.cell().scenario(), run.result()).observation(metric, value);
    }

    /** Returns the metrics of a run by name, in the order of {@link RunFigures}. */
    public static Map<String, Measured> allOf(Scenario scenario, RunResult result) {
        return IntervalRisks.of(scenario, result).observations(RunFigures.of(result));
    }

    /** Returns the metrics of a run of a sweep. */
    public static Map<String, Measured> allOf(SweepRun run) {
        return allOf(run.cell().scenario(), run.result());
    }
}
