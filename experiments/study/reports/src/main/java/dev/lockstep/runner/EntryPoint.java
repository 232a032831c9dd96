package dev.lockstep.runner;

import dev.lockstep.recording.Recorder;
import dev.lockstep.results.Outcome;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.DirectoryLock;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/** What differs between a command and a Java program that run the same study. */
public interface EntryPoint {

    /** Announces a study, and returns its progress line. */
    ConsoleProgress begin(StudyTask.Plan plan);

    /** Executes the work of a study, and calls {@code stop} if the user interrupts it. */
    Outcome execute(Supplier<Outcome> work, Runnable stop);

    /** Reports the outcome. */
    void end(StudyTask.Plan plan, Outcome outcome);

    /** Returns where the runs of the study that has begun are recorded. */
    Recorder recorder();

    /** Returns the directory for the capsules of a study that is not saved. */
    Path capsules(StudyTask.Plan plan);

    /** Returns the command line that runs Lockstep with these arguments and the protocol of a scenario. */
    String command(Scenario scenario, Arguments arguments);

    /** Returns how the user writes a setting: as this option or as this Java method. */
    String hint(String option, String method);

    /** Prints a line while the study runs. */
    void status(String line);

    /** Locks a directory for at least the length of some work. */
    <T> T locking(Path directory, Function<DirectoryLock, T> work);

    /** Returns whether the table of the outcome may be read. */
    default boolean needsTable() {
        return true;
    }

    /** Executes work that needs no clean-up, so that an interrupted process need not wait for it. */
    default <T> T expendable(Supplier<T> work) {
        return work.get();
    }
}
