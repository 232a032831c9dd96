package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.function.Predicate;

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

    /** Returns a copy that is, or is not, a lower bound. */
    public Measured withLowerBound(boolean isBound) {
        return new Measured(value, isBound, cliff, dependsOnLeader);
    }

    /** Returns a copy with the interval risks that the named metric has in a run. */
    public Measured withRisksOf(SweepRun run, String metric) {
        return IntervalRisks.of(run.cell().scenario(), run.result()).mark(metric, this);
    }

    /** Returns a copy divided by a positive number. */
    public Measured dividedBy(double divisor) {
        return new Measured(value / divisor, isLowerBound, cliff / divisor, dependsOnLeader);
    }

    /**
     * Combines two values into one that has the marks of both.
     *
     * @param operator must not decrease if an argument increases, as a sum or a maximum
     */
    public Measured combine(Measured other, DoubleBinaryOperator operator) {
        return new Measured(
                operator.applyAsDouble(value, other.value),
                isLowerBound || other.isLowerBound,
                operator.applyAsDouble(cliff, other.cliff),
                dependsOnLeader || other.dependsOnLeader);
    }

    /** Returns the metrics of a run by name, in the order of {@link RunFigures}. */
    public static Map<String, Measured> allOf(Scenario scenario, RunResult result) {
        return IntervalRisks.of(scenario, result).observations(RunFigures.of(result));
    }

    /** Returns a test of whether a metric depends on the region in which a run elected its leader. */
    public static Predicate<String> dependingOnLeader(Scenario scenario, RunResult result) {
        return IntervalRisks.of(scenario, result)::dependsOnLeader;
    }

    /** Returns the metrics of a run of a sweep. */
    public static Map<String, Measured> allOf(SweepRun run) {
        return allOf(run.cell().scenario(), run.result());
    }
}
