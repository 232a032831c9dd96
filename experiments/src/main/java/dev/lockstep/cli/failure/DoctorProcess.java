package dev.lockstep.cli.failure;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.LostRuns;
import dev.lockstep.cli.Terminal;
import dev.lockstep.doctor.WitnessProcess;

/** The main class of the JVMs in which {@code lockstep doctor} runs a scenario: the same command line, with another output. */
final class DoctorProcess {

    private DoctorProcess() {}

    /** Runs the command. */
    public static void main(String[] args) {
        WitnessProcess.begin();
        Thread.setDefaultUncaughtExceptionHandler(new LostRuns(new Terminal(System.err, System.err)));
        System.exit(Lockstep.execute(args, System.err, System.err));
    }
}
