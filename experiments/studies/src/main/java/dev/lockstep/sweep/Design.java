package dev.lockstep.sweep;

import dev.lockstep.data.Default;
import dev.lockstep.data.InvalidInputException;

/**
 * Which combinations of the values of its parameters a sweep runs.
 *
 * @param kind how they are chosen
 * @param cells how many of them; 0 in a grid, which has all
 * @param seed decides what is drawn; the seeds of the runs have nothing to do with it
 */
public record Design(
        @Default("grid") Kind kind,
        @Default("0") int cells,
        @Default("1") long seed) {

    /** Every combination. */
    public static final Design GRID = new Design(Kind.GRID, 0, 1);

    /** How combinations are chosen. */
    public enum Kind {
        /** Every one, the last parameter varying fastest. */
        GRID("grid"),
        /** Each on its own. */
        RANDOM("random design"),
        /**
         * Each parameter is cut into as many parts as there are cells, and each part is used once: McKay, Beckman and
         * Conover, "A comparison of three methods for selecting values of input variables", Technometrics 21, 1979.
         */
        LATIN_HYPERCUBE("Latin hypercube"),
        /** A Sobol sequence, which leaves no large gaps, with a random digital shift. */
        SOBOL("Sobol design");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** What people call it. */
        public String words() {
            return words;
        }
    }

    /**
     * Checks that a number of cells is there if one is needed.
     *
     * @throws InvalidInputException if it is not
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
