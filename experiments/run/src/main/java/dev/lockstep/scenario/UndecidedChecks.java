package dev.lockstep.scenario;

/** How a run treats a check that reaches no conclusion. */
public enum UndecidedChecks {
    /** The check is reported as undecided, and the run does not fail. */
    REPORT,
    /** The run fails as if the check had found a violation. So does a run in which nothing was checked. */
    FAIL
}
