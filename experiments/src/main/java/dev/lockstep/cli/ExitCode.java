package dev.lockstep.cli;

import dev.lockstep.node.Internal;

/** What the process tells its caller. */
@Internal
public final class ExitCode {

    /** No check failed, though some may be undecided. */
    public static final int HELD = 0;
    /** A check failed, in a run or in its replay, or two runs differ. */
    public static final int FAILED = 1;
    /** The input cannot be used, or does not fit the heap. */
    public static final int BAD_INPUT = 2;
    /** A defect of Lockstep, or of a protocol that cannot even be set up. */
    public static final int DEFECT = 3;
    /** Somebody ended the command before its end, as with Ctrl-C: 128 and the number of the signal. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}
}
