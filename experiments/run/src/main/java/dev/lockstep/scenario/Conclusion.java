package dev.lockstep.scenario;

/** What a {@link Verdict} means for a command or a test. */
public enum Conclusion {
    /** Everything that was requested was examined, and passed. */
    PASSED(0),
    /**
     * Nothing failed, and what is not established was not required, as when the checks are disabled.
     * {@code assertPassed} fails, because it requests a pass.
     */
    WAIVED(0),
    /** Nothing failed, but something that was requested is not established. */
    UNDECIDED(4),
    /** A check failed, or a bound was crossed. */
    FAILED(1),
    /** Nothing is known of the system, as when only the code of checks failed. */
    NO_VERDICT(2),
    /** The work was stopped before its end. */
    INTERRUPTED(130);

    private final int exitCode;

    Conclusion(int exitCode) {
        this.exitCode = exitCode;
    }

    /** Returns the code with which a command exits. */
    public int exitCode() {
        return exitCode;
    }
}
