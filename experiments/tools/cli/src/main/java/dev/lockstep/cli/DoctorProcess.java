package dev.lockstep.cli;

import dev.lockstep.cli.shared.FatalErrorHandler;
import dev.lockstep.cli.shared.Terminal;
import dev.lockstep.doctor.ChildProcess;

/**
 * The main class of the child JVMs of {@code lockstep doctor}. It runs the normal command line with all its output on
 * standard error.
 */
final class DoctorProcess {

    private DoctorProcess() {}

    public static void main(String[] args) {
        ChildProcess.begin();
        Thread.setDefaultUncaughtExceptionHandler(new FatalErrorHandler(new Terminal(System.err, System.err)));
        System.exit(Lockstep.execute(args, System.err, System.err));
    }
}
