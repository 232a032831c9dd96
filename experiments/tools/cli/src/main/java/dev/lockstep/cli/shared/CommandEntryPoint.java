package dev.lockstep.cli.shared;

import dev.lockstep.node.Internal;
import dev.lockstep.recording.Recorder;
import dev.lockstep.results.Outcome;
import dev.lockstep.runner.EntryPoint;
import dev.lockstep.runner.StudyRunner;
import dev.lockstep.runner.StudyTask;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.store.Arguments;
import dev.lockstep.store.DirectoryLock;
import dev.lockstep.sweep.Cell;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;

/** A command that runs a study: it prints the set-up at once, records the runs, and prints the outcome in the requested formats. */
@Internal
public final class CommandEntryPoint implements EntryPoint {

    private final CommandSession session;
    private Recorder recorder = Recorder.none();
    private final ConsoleProgress progress;

    private CommandEntryPoint(CommandSession session, ConsoleProgress progress) {
        this.session = session;
        this.progress = progress;
    }

    /** Runs a study, prints its outcome and writes its reports. {@link ExitCode#of} gives the exit code. */
    public static Outcome run(StudyTask task, CommandSession session) {
        if (session.reports().namesColumns()) {
            session.reports().require(task::tableColumns, task.plan().rows());
        }
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS)) {
            return StudyRunner.run(task, new CommandEntryPoint(session, progress));
        }
    }

    @Override
    public ConsoleProgress begin(StudyTask.Plan plan) {
        recorder = session.startRecording(plan.name(), plan.runs() == 0 ? null : plan.runs());
        session.printSetUp(plan.setUp());
        if (session.isJson()) {
            session.notes(plan.rows().stream().map(Cell::scenario).toList());
        }
        return progress;
    }

    @Override
    public Outcome execute(Supplier<Outcome> work, Runnable stop) {
        session.onInterrupt(stop);
        try {
            return work.get();
        } finally {
            progress.close();
        }
    }

    @Override
    public void end(StudyTask.Plan plan, Outcome outcome) {
        session.print(outcome);
    }

    @Override
    public boolean needsTable() {
        return session.reports().needsTable();
    }

    @Override
    public Recorder recorder() {
        return recorder;
    }

    @Override
    public Path capsules(StudyTask.Plan plan) {
        return Path.of("");
    }

    @Override
    public String command(Scenario scenario, Arguments arguments) {
        return CommandLines.withProtocols(arguments);
    }

    @Override
    public String hint(String option, String method) {
        return option;
    }

    @Override
    public void status(String line) {
        progress.printAbove(() -> {
            session.messages().println(line);
            session.messages().flush();
        });
    }

    @Override
    public <T> T locking(Path directory, Function<DirectoryLock, T> work) {
        return work.apply(session.outputLock(directory));
    }

    @Override
    public <T> T expendable(Supplier<T> work) {
        return session.expendable(work);
    }
}
