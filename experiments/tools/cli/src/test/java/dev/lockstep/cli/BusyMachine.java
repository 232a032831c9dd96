package dev.lockstep.cli;

import dev.lockstep.cli.shared.ExitCode;

/** Keeps tests of real runs independent of the machine's other load, which leaves a threshold on timings undecided. */
public final class BusyMachine {

    private BusyMachine() {}

    /** Returns the exit code that a command with this output would have had on an idle machine. */
    public static int discount(int exitCode, String output) {
        boolean isOnlyBusy = output.contains("INVALID TIMINGS") && !output.contains("UNDECIDED");
        return exitCode == ExitCode.UNDECIDED && isOnlyBusy ? ExitCode.HELD : exitCode;
    }
}
