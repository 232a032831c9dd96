package dev.lockstep.analysis;

import dev.lockstep.sweep.Estimate;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * A sequential stopping rule that ends sampling once the t interval of the mean is narrow enough.
 *
 * <p>Testing after every value would favor intervals that are narrow by chance, which lowers coverage (optional
 * stopping). The first test therefore comes after {@value #MIN_SAMPLE_SIZE} values, when the variance estimate is stable, and
 * each later test after the sample has grown by 50%. {@code CoverageTest} checks that this schedule preserves the
 * nominal coverage.
 */
final class SequentialInterval {

    /** The minimum sample size. */
    static final int MIN_SAMPLE_SIZE = 30;

    private static final double GROWTH = 1.5;

    /** The maximum half-width, either absolute or relative to the mean. */
    private final double maxHalfWidth;

    private final boolean isRelative;
    private final SummaryStatistics values = new SummaryStatistics();
    private int nextTest = MIN_SAMPLE_SIZE;

    SequentialInterval(double maxHalfWidth, boolean isRelative) {
        this.maxHalfWidth = maxHalfWidth;
        this.isRelative = isRelative;
    }

    /** Adds a value and returns whether sampling can stop. */
    boolean addAndTest(double value) {
        values.addValue(value);
        if (values.getN() < nextTest) {
            return false;
        }
        nextTest = (int) Math.ceil(GROWTH * nextTest);
        return isNarrow();
    }

    /** Returns whether the interval is currently narrow enough, regardless of the test schedule. */
    boolean isNarrow() {
        return width() <= maxHalfWidth;
    }

    /** Returns the absolute or relative half-width of the interval, or infinity if there are fewer than two values. */
    double width() {
        Double halfWidth = values.getN() == 0 ? null : Estimate.of(values).halfWidth();
        if (halfWidth == null) {
            return Double.POSITIVE_INFINITY;
        }
        return isRelative && halfWidth > 0 ? halfWidth / Math.abs(values.getMean()) : halfWidth;
    }
}
