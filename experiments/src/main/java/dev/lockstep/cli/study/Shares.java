package dev.lockstep.cli.study;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.ShareText;

/** Parts of a whole on the command line. */
final class Shares {

    private Shares() {}

    /**
     * Reads a percentage such as {@code 5%}, or a number such as {@code 0.05}.
     *
     * @throws InvalidInputException naming the option if the text is neither
     */
    static double parse(String option, String text) {
        try {
            return ShareText.parseChange(option, text);
        } catch (IllegalArgumentException e) {
            throw new InvalidInputException(String.valueOf(e.getMessage()).replaceFirst("=", " "), e);
        }
    }
}
