package dev.lockstep.scenario;

/** What a {@link Verdict} means for a command or a test. Each constant has one exit code. */
public enum Conclusion {
    /** Everything that was requested was examined, and passed. Exit code 0. */
    PASSED,
    /**
     * Nothing failed, and what is not established was not required, as when the checks are disabled. Exit code 0.
     * {@code assertPassed} fails, because it requests a pass.
     */
    WAIVED,
    /** Nothing failed, but something that was requested is not established. Exit code 4. */
    UNDECIDED,
    /** A check failed, or a bound was crossed. Exit code 1. */
    FAILED,
    /** Nothing is known of the system, as when only the code of checks failed. Exit code 2. */
    NO_VERDICT,
    /** The work was stopped before its end. Exit code 130. */
    INTERRUPTED
}
