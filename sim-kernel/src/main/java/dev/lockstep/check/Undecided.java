package dev.lockstep.check;

import java.util.Locale;

/**
 * A check that was asked for and came to no answer: nothing was found against the run, and nothing proven.
 *
 * @param check name of the check
 * @param about the part of the run that it could not decide, such as {@code key 7}
 * @param operations how many operations that part has; 0 if it is not about operations
 * @param reason why it gave up, with the budget that it spent
 */
public record Undecided(String check, String about, long operations, String reason) {

    /** What is undecided and why, in a line that does not name the check. */
    public String text() {
        String size = operations == 0
                ? ""
                : String.format(Locale.ROOT, " (%,d operation%s)", operations, operations == 1 ? "" : "s");
        return "undecided for " + about + size + ": " + reason;
    }
}
