package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Whether an entry point signalled a failure, and all that it reported. Undecided is no failure.
 *
 * @param hasVerdict false if the entry point had no input to run on, or declined to give a verdict
 */
record Report(boolean failed, String text, boolean hasVerdict) {
    Report(boolean failed, String text) {
        this(failed, text, true);
    }

    static Report withoutVerdict(String text) {
        return new Report(false, text, false);
    }

    /** Asserts that there was no failure. The test is skipped if there was no verdict. */
    void assertNoAlarm() {
        assertThat(failed).as(text).isFalse();
        assumeTrue(hasVerdict, text);
    }
}
