package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.function.IntFunction;
import org.apache.commons.math3.random.SobolSequenceGenerator;

/**
 * Generates sample points in the unit hypercube, with one dimension per sweep parameter. The points depend only on the
 * design and the number of dimensions.
 */
@Internal
public final class DesignPoints {

    /** Sobol coordinates are multiples of the reciprocal of this value. */
    private static final double SOBOL_UNIT = 0x1.0p52;

    private static final long SOBOL_MASK = (1L << 52) - 1;
    /** The number of dimensions for which commons-math has direction numbers. */
    private static final int MAX_SOBOL_DIMENSIONS = 1_000;

    private DesignPoints() {}

    /** Returns a function from zero-based index to point. It must be called with consecutive indexes. */
    static IntFunction<double[]> of(Design design, int dimensions) {
        return switch (design.kind()) {
            case GRID -> throw new IllegalArgumentException("a grid is not sampled");
            case RANDOM -> point -> random(design.seed(), point, dimensions);
            case LATIN_HYPERCUBE -> latinHypercube(design, dimensions);
            case SOBOL -> sobol(design.seed(), dimensions);
        };
    }

    private static double[] random(long seed, long point, int dimensions) {
        double[] coordinates = new double[dimensions];
        for (int dimension = 0; dimension < dimensions; dimension++) {
            coordinates[dimension] = Draws.unit(Mix.key(seed, Design.Kind.RANDOM.ordinal(), point, dimension, 0));
        }
        return coordinates;
    }

    private static IntFunction<double[]> latinHypercube(Design design, int dimensions) {
        int[][] strata = new int[dimensions][];
        for (int dimension = 0; dimension < dimensions; dimension++) {
            strata[dimension] = shuffled(design.cells(), design.seed(), dimension);
        }
        return point -> {
            double[] coordinates = random(design.seed(), point, dimensions);
            for (int dimension = 0; dimension < dimensions; dimension++) {
                coordinates[dimension] = (strata[dimension][point] + coordinates[dimension]) / design.cells();
            }
            return coordinates;
        };
    }

    /** Returns a random permutation of {@code 0..count-1} (Fisher-Yates shuffle). */
    private static int[] shuffled(int count, long seed, int dimension) {
        int[] numbers = new int[count];
        for (int i = 0; i < count; i++) {
            long bits = Mix.key(seed, Design.Kind.LATIN_HYPERCUBE.ordinal(), i, dimension, 0);
            int other = (int) Draws.below(bits, i + 1L);
            numbers[i] = numbers[other];
            numbers[other] = i;
        }
        return numbers;
    }

    /** Returns a Sobol sequence with a random digital shift. It must be called with consecutive indexes. */
    public static IntFunction<double[]> sobol(long seed, int dimensions) {
        if (dimensions > MAX_SOBOL_DIMENSIONS) {
            throw new IllegalArgumentException("a Sobol design has at most " + MAX_SOBOL_DIMENSIONS + " parameters");
        }
        SobolSequenceGenerator sequence = new SobolSequenceGenerator(Math.max(1, dimensions));
        return point -> {
            double[] coordinates = sequence.nextVector();
            for (int dimension = 0; dimension < dimensions; dimension++) {
                long shift = Mix.key(seed, Design.Kind.SOBOL.ordinal(), dimension, 0, 0) & SOBOL_MASK;
                coordinates[dimension] = ((long) (coordinates[dimension] * SOBOL_UNIT) ^ shift) / SOBOL_UNIT;
            }
            return coordinates;
        };
    }
}
