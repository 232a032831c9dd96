package dev.lockstep.scenario;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The outcome of a check. The constants are in descending order of precedence: the verdict over several checks is the
 * first status that any of them has.
 */
public enum CheckStatus {
    /** The check found a violation. */
    FAILED,
    /** The check was enabled but reached no conclusion, at least for part of the run. */
    UNDECIDED,
    /** The check examined at least one item and found no violation. */
    PASSED,
    /** The check was disabled, did not apply, or had nothing to examine. */
    NOT_RUN;

    /** Returns the status as reports print it, such as {@code not run}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Returns the status of highest precedence among the checks, or {@link #NOT_RUN} if there are none. */
    public static CheckStatus of(List<CheckResult> checks) {
        return checks.stream()
                .map(CheckResult::status)
                .min(Comparator.naturalOrder())
                .orElse(NOT_RUN);
    }
}
