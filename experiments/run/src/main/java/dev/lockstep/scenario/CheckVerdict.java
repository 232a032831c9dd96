package dev.lockstep.scenario;

/**
 * The verdict of an enabled check. {@link CheckStatus} is more precise, because it also covers checks that did not run.
 */
public enum CheckVerdict {
    /** The check passed. */
    HELD,
    /** The check failed, which ended the run. The other checks then have no verdict. */
    BROKEN,
    /** The check reached no conclusion, or had nothing to examine. */
    UNDECIDED
}
