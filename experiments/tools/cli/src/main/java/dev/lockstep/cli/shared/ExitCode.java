package dev.lockstep.cli.shared;

import dev.lockstep.node.Internal;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Verdict;

/** The exit codes of the process. */
@Internal
public final class ExitCode {

    /** Everything that was requested was examined, and passed. */
    public static final int HELD = 0;
    /** A check failed in a run or its replay, or two runs differ. */
    public static final int FAILED = 1;
    /** The input is invalid, or too large for the heap. */
    public static final int BAD_INPUT = 2;

    /** A check threw an exception, or an exploration never decided one. */
    public static final int NO_VERDICT = BAD_INPUT;
    /** An internal error in Lockstep, or a protocol that fails during setup. */
    public static final int DEFECT = 3;
    /** Something that was requested could not be decided. */
    public static final int UNDECIDED = 4;
    /** The command was interrupted, as by Ctrl-C. By convention, this is 128 plus the signal number. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}

    /** Returns whether a command with this code has run to its end, and printed its result. */
    public static boolean hasResult(int code) {
        return code == HELD || code == FAILED || code == UNDECIDED;
    }

    /** Returns the code of a study, and records its verdict. */
    public static int of(Outcome outcome, CommandSession session) {
        session.conclude(outcome);
        return of(outcome.verdict(), session);
    }

    /** Returns the code of a verdict, and explains it if it says nothing about the system. */
    public static int of(Verdict verdict, CommandSession session) {
        return verdict.conclusion() == Conclusion.NO_VERDICT
                ? noVerdict(Judge.whyNoVerdict(verdict), session)
                : verdict.conclusion().exitCode();
    }

    /** Reports why a command has no verdict, and returns its code. */
    public static int noVerdict(String cause, CommandSession session) {
        session.out().flush();
        session.warn(cause + ", so the system has no verdict");
        return NO_VERDICT;
    }
}
