package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.stream.IntStream;

/**
 * Decides which axes of a page are logarithmic. Such an axis hides the shape of a curve: quadratic growth looks linear.
 * So it is only for values that a linear axis could not separate, such as 1, 10 and 100, but not 1, 50 and 100.
 *
 * <p>The values must be positive, span at least a factor of 100, and be neither evenly spaced nor fractions. Time and
 * bars are linear.
 */
@Internal
public final class LogScale {

    private static final double MIN_RATIO = 100;

    /** Steps that differ by at most this factor are even, as those of 1, 25, 50, 75 and 100 are. */
    private static final double MAX_EVEN_STEP_RATIO = 1.5;

    private LogScale() {}

    /**
     * Returns whether the values are positive, span at least a factor of 100, and are neither fractions nor evenly spaced.
     *
     * @param values in any order; NaN is a gap
     * @param areFractions whether they are parts of a whole, such as the nodes that a write has reached
     */
    public static boolean suits(Collection<Double> values, boolean areFractions) {
        double[] sorted = values.stream()
                .mapToDouble(Double::doubleValue)
                .filter(Double::isFinite)
                .distinct()
                .sorted()
                .toArray();
        return !areFractions
                && sorted.length > 1
                && sorted[0] > 0
                && sorted[sorted.length - 1] / MIN_RATIO >= sorted[0] - Math.ulp(sorted[0])
                && !isEvenlySpaced(sorted);
    }

    private static boolean isEvenlySpaced(double[] sorted) {
        DoubleSummaryStatistics steps = IntStream.range(1, sorted.length)
                .mapToDouble(i -> sorted[i] - sorted[i - 1])
                .summaryStatistics();
        return steps.getCount() > 1 && steps.getMax() <= MAX_EVEN_STEP_RATIO * steps.getMin();
    }
}
