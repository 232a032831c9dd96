package dev.lockstep.scenario;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The outcome of a check, in descending precedence: the verdict over several checks is the first status that any of them has. */
public enum CheckStatus {
    /** It found a violation. */
    FAILED,
    /** It was enabled but reached no conclusion, at least for a part of the run. */
    UNDECIDED,
    /** It examined something and found no violation. */
    PASSED,
    /** It was disabled, does not apply, or had nothing to examine. */
    NOT_RUN;

    /** The status as reports print it, such as {@code not run}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** The verdict over the checks of a run. */
    public static CheckStatus of(List<CheckResult> checks) {
        return checks.stream()
                .map(CheckResult::status)
                .min(Comparator.naturalOrder())
                .orElse(NOT_RUN);
    }
}
