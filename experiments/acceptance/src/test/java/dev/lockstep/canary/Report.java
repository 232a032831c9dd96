package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.scenario.CheckStatus;

/**
 * Whether an entry point signalled a failure, and all that it reported. Undecided is no failure.
 *
 * @param hasVerdict false if the entry point had no input to run on, or declined to give a verdict
 * @param status the verdict that it showed
 */
record Report(boolean failed, String text, boolean hasVerdict, CheckStatus status) {
    Report(boolean failed, String text, boolean hasVerdict) {
        this(
                failed,
                text,
                hasVerdict,
                failed ? CheckStatus.FAILED : hasVerdict ? CheckStatus.PASSED : CheckStatus.UNDECIDED);
    }

    Report(boolean failed, String text) {
        this(failed, text, true);
    }

    static Report withoutVerdict(String text) {
        return new Report(false, text, false);
    }

    /** Returns this report for an entry point that returns a status, instead of throwing or exiting. */
    Report showing(CheckStatus shown) {
        return new Report(failed, text, hasVerdict, failed ? CheckStatus.FAILED : shown);
    }

    /** Asserts that there was no failure. The test is skipped if there was no verdict. */
    void assertNoAlarm() {
        assertThat(failed).as(text).isFalse();
        assumeTrue(hasVerdict, text);
    }
}
