package dev.lockstep.random;

import java.util.stream.IntStream;

/**
 * The exponential function for the delay of each message. Like {@link StrictMath#exp}, it gives the same bits on every platform,
 * but it needs no division. Its relative error is below 1e-14.
 */
final class FastExp {

    private static final int BITS = 8;
    private static final int STEPS = 1 << BITS;
    private static final double STEP = StrictMath.log(2) / STEPS;

    /** Beyond this argument, the rounding error of {@link #STEP} adds up. */
    private static final double LIMIT = 40;

    private static final double[] POWERS = IntStream.range(0, STEPS)
            .mapToDouble(i -> StrictMath.pow(2, (double) i / STEPS))
            .toArray();

    private FastExp() {}

    /** Computes {@code 2^(steps / STEPS) * exp(rest)}, with a Taylor polynomial for the small rest. */
    static double of(double x) {
        if (!(x >= 0 && x < LIMIT)) {
            return StrictMath.exp(x);
        }
        int steps = (int) (x * (1 / STEP));
        double rest = x - steps * STEP;
        double polynomial = 1 + rest * (1 + rest * (1.0 / 2 + rest * (1.0 / 6 + rest * (1.0 / 24))));
        return POWERS[steps & (STEPS - 1)] * polynomial * (double) (1L << (steps >> BITS));
    }
}
