package dev.lockstep.saturation;

import dev.lockstep.data.InvalidInputException;
import java.math.BigDecimal;
import java.math.MathContext;

/**
 * The rates that a search may try, spaced evenly on a logarithmic scale. All seeds use the same rates, so their results
 * are comparable.
 */
final class RateLattice {

    private static final double MIN_PRECISION = 0.001;
    private static final double MAX_PRECISION = 0.5;
    /** Rates are rounded for readability, to enough digits that adjacent steps differ at every allowed precision. */
    private static final MathContext DIGITS = new MathContext(5);

    private final double origin;
    private final int stepsPerDoubling;

    /**
     * Creates a lattice.
     *
     * @param origin the rate of step 0, in operations per second
     * @param precision the maximum relative increase from one step to the next, from 0.001 to 0.5
     */
    RateLattice(double origin, double precision) {
        if (!(precision >= MIN_PRECISION && precision <= MAX_PRECISION)) {
            throw new InvalidInputException("precision=" + precision + " must be between 0.1% and 50%");
        }
        this.origin = origin;
        this.stepsPerDoubling = (int) StrictMath.ceil(StrictMath.log(2) / StrictMath.log1p(precision));
    }

    int stepsPerDoubling() {
        return stepsPerDoubling;
    }

    /** Returns the rate of a step, in operations per second. */
    double rate(int step) {
        double rate = origin * StrictMath.pow(2, step / (double) stepsPerDoubling);
        return new BigDecimal(rate).round(DIGITS).doubleValue();
    }

    /** Returns the step whose rate is closest to {@code fraction} times the rate of {@code step}. */
    int near(int step, double fraction) {
        return step + (int) StrictMath.rint(StrictMath.log(fraction) / StrictMath.log(2) * stepsPerDoubling);
    }

    /** Returns the first step whose rate is at least {@code rate}. */
    int atLeast(double rate) {
        return (int) StrictMath.ceil(StrictMath.log(rate / origin) / StrictMath.log(2) * stepsPerDoubling);
    }
}
