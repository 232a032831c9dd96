package dev.lockstep.comparison;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Doubles;
import dev.lockstep.node.Internal;
import dev.lockstep.statistics.StudentQuantiles;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import java.util.List;
import java.util.Map;
import org.apache.commons.math3.stat.inference.TTest;
import org.jspecify.annotations.Nullable;

/**
 * The paired difference in one metric between an arm and the baseline, in one cell of a grid.
 *
 * @param measure the name of the metric
 * @param arm the name of the arm
 * @param cell the parameters of the cell; empty without a grid
 * @param first the baseline's mean over the paired runs
 * @param other this arm's mean over the paired runs
 * @param difference the mean of this arm's value minus the baseline's, over pairs of runs with the same seed
 * @param relative the difference as a fraction of {@code first}; null if {@code first} is 0. It is a bound if
 *     {@code difference} is one
 * @param effect the effect size: the mean difference divided by the standard deviation of the differences (Cohen's
 *     d_z); null if the differences are constant, or so nearly that it would exceed 10,000
 * @param probability the p-value of a two-sided paired t-test, adjusted for multiple comparisons (Holm, 1979); 1
 *     unless {@link #hasTest}
 * @param pairing the factor by which the confidence interval would be wider without pairing; null in the same cases
 * @param firstEstimate {@code first} with its interval, or marked as a lower bound
 * @param otherEstimate the same for {@code other}
 */
public record Difference(
        String measure,
        String arm,
        Map<String, String> cell,
        double first,
        double other,
        Estimate difference,
        @Nullable Double relative,
        @Nullable Double effect,
        double probability,
        @Nullable Double pairing,
        Estimate firstEstimate,
        Estimate otherEstimate) {

    /** The significance level. */
    static final double SIGNIFICANCE_LEVEL = 0.05;

    @Internal
    public Difference {
        cell = ImmutableMap.copyOf(cell);
    }

    /**
     * Computes the paired difference of a single metric, without a grid. The p-value is not adjusted.
     *
     * @param first the baseline's values; must not be empty
     * @param other the other arm's values, for the same seeds in the same order
     */
    public static Difference of(String measure, String arm, List<Double> first, List<Double> other) {
        return ofObservations(
                measure,
                arm,
                first.stream().map(Measured::of).toList(),
                other.stream().map(Measured::of).toList());
    }

    /** Like {@link #of}, and accounts for lower bounds and unreliable intervals. */
    @Internal
    public static Difference ofObservations(String measure, String arm, List<Measured> first, List<Measured> other) {
        PairedSample sample = new PairedSample();
        for (int i = 0; i < first.size(); i++) {
            sample.add(i, first.get(i), other.get(i));
        }
        return sample.difference(measure, arm, Map.of());
    }

    /** Like {@link #of}, for equally many runs that do not form pairs, as on real threads. The interval pools both variances. */
    @Internal
    public static Difference ofIndependent(String measure, String arm, List<Double> first, List<Double> other) {
        Difference paired = of(measure, arm, first, other);
        Double firstDeviation = paired.firstEstimate.standardDeviation();
        Double otherDeviation = paired.otherEstimate.standardDeviation();
        if (firstDeviation == null || otherDeviation == null) {
            return paired;
        }
        int runs = first.size();
        double deviation = StrictMath.hypot(firstDeviation, otherDeviation);
        double halfWidth = StudentQuantiles.of(2L * runs - 2, 1 - SIGNIFICANCE_LEVEL / 2) * deviation / Math.sqrt(runs);
        return new Difference(
                measure,
                arm,
                Map.of(),
                paired.first,
                paired.other,
                new Estimate(runs, paired.difference.mean(), deviation, halfWidth),
                paired.relative,
                null,
                deviation == 0
                        ? paired.probability
                        : new TTest().homoscedasticTTest(Doubles.toArray(first), Doubles.toArray(other)),
                null,
                paired.firstEstimate,
                paired.otherEstimate);
    }

    /** Returns false if the interval is unreliable, or a lower bound leaves the sign of the difference open. */
    public boolean hasTest() {
        return difference.unreliable() == null && PairedSample.hasSign(difference.bound(), difference.mean());
    }

    /** Returns whether the difference is significant at the 5% level. */
    public boolean isSignificant() {
        return probability < SIGNIFICANCE_LEVEL;
    }

    Difference renamed(String name) {
        return new Difference(
                name,
                arm,
                cell,
                first,
                other,
                difference,
                relative,
                effect,
                probability,
                pairing,
                firstEstimate,
                otherEstimate);
    }

    Difference withPValue(double corrected) {
        return new Difference(
                measure,
                arm,
                cell,
                first,
                other,
                difference,
                relative,
                effect,
                corrected,
                pairing,
                firstEstimate,
                otherEstimate);
    }
}
