package dev.lockstep.sweep;

import dev.lockstep.data.Default;
import dev.lockstep.data.InvalidInputException;

/**
 * The experimental design of a sweep, which selects the parameter combinations to run.
 *
 * @param kind the selection method
 * @param cells the number of combinations to sample; 0 for a grid, which runs all combinations
 * @param seed the seed for sampling, which is independent of the seeds of the runs
 */
public record Design(
        @Default("grid") Kind kind,
        @Default("0") int cells,
        @Default("1") long seed) {

    /** The full factorial design. */
    public static final Design GRID = new Design(Kind.GRID, 0, 1);

    /** A method of selecting combinations. */
    public enum Kind {
        /** A full factorial grid in which the last parameter varies fastest. */
        GRID("grid"),
        /** Independent, uniformly distributed samples. */
        RANDOM("random design"),
        /**
         * Latin hypercube sampling: the range of each parameter is divided into one stratum per cell, and each stratum
         * is sampled once. See McKay, Beckman and Conover, "A comparison of three methods for selecting values of input
         * variables", Technometrics 21, 1979.
         */
        LATIN_HYPERCUBE("Latin hypercube"),
        /** A Sobol low-discrepancy sequence with a random digital shift. */
        SOBOL("Sobol design");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** Returns the display name. */
        public String words() {
            return words;
        }
    }

    /**
     * Validates the number of cells.
     *
     * @throws InvalidInputException if {@code cells} is nonzero for a grid, or out of range for a sampling design
     */
    public Design {
        if (kind == Kind.GRID && cells != 0) {
            throw new InvalidInputException(
                    "design.cells=" + cells
                            + " must not be set for a grid, which runs every combination: choose a sampling design, such as sobol");
        }
        if (kind != Kind.GRID && (cells < 1 || cells > SweepPlan.MOST_CELLS)) {
            throw new InvalidInputException("design.cells=" + cells + " must be between 1 and " + SweepPlan.MOST_CELLS
                    + ": the number of combinations that the " + kind.words + " samples");
        }
    }
}
