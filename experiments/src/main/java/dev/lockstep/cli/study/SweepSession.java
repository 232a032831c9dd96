package dev.lockstep.cli.study;

import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Failures;
import dev.lockstep.cli.Interruption;
import dev.lockstep.cli.Notes;
import dev.lockstep.cli.ReportOption;
import dev.lockstep.cli.ShrinkOption;
import dev.lockstep.cli.Terminal;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.FaultNotes;
import dev.lockstep.report.SweepLines;
import dev.lockstep.scenario.IneffectiveFaults;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Carries out a sweep for the command line: shows how far it has come, keeps it, and tells what came of it. */
final class SweepSession {

    private static final double NANOS_PER_SECOND = 1e9;

    private final Terminal terminal;
    private final SweepExecution execution;
    private final SweepOutput output;
    private final Thresholds thresholds;
    private final boolean json;
    private final @Nullable Path folder;
    private final IneffectiveFaults ineffectiveFaults = new IneffectiveFaults();
    private ReportOption report = new ReportOption();
    private ShrinkOption shrink = new ShrinkOption();
    private boolean isResumed;
    private @Nullable Path firstCapsule;
    private long events;

    SweepSession(
            Terminal terminal,
            SweepExecution execution,
            SweepOutput output,
            Thresholds thresholds,
            boolean json,
            @Nullable Path folder) {
        this.terminal = terminal;
        this.execution = execution;
        this.output = output;
        this.thresholds = thresholds;
        this.json = json;
        this.folder = folder;
    }

    /** Writes a report, too, if one is asked for. */
    SweepSession reportingTo(ReportOption option) {
        report = option;
        return this;
    }

    /** Goes on with the sweep in the folder, if that is asked for and it has one. */
    SweepSession resuming(boolean isWanted) {
        isResumed = isWanted;
        return this;
    }

    /** Shrinks the first failure, too, if that is asked for. */
    SweepSession shrinking(ShrinkOption option) {
        shrink = option;
        return this;
    }

    /** Runs the sweep up to its end, or to Ctrl-C, records each run, and returns the exit code. */
    int run(Recorder recorder) {
        if (!json) {
            output.printHeading(terminal.out());
            terminal.out().flush();
        }
        Notes.print(
                execution.plan().cells().stream().map(Cell::scenario).toList(), json ? terminal.err() : terminal.out());
        try (Interruption interruption = new Interruption(execution::stop);
                recorder) {
            long startNanos = System.nanoTime();
            SweepResult result = execute(recorder);
            report(result, (System.nanoTime() - startNanos) / NANOS_PER_SECOND);
            int exitCode = exitCode(result, interruption);
            if (firstCapsule != null && !interruption.hasHappened()) {
                shrink.shrink(firstCapsule, terminal, json ? terminal.err() : terminal.out());
            }
            recorder.ended(exitCode, result.fingerprint());
            return exitCode;
        }
    }

    private int exitCode(SweepResult result, Interruption interruption) {
        if (interruption.hasHappened() && !result.isComplete()) {
            return ExitCode.INTERRUPTED;
        }
        return result.held() && thresholds.areKept() && output.isGood() ? ExitCode.HELD : ExitCode.FAILED;
    }

    private SweepResult execute(Recorder recorder) {
        try (SweepProgress progress = new SweepProgress(terminal, !json)) {
            if (folder == null) {
                return run(run -> follow(run, recorder, progress), progress);
            }
            try (SweepFolder files = isResumed
                    ? SweepFolder.resume(folder, execution.plan())
                    : SweepFolder.create(folder, execution.plan())) {
                if (isResumed) {
                    execution.goingOnFrom(files.kept());
                    tell("resumed      behind " + files.kept().count() + " runs that are in " + folder);
                }
                files.useVersionsOf(execution);
                SweepResult result = run(
                        new SweepSink() {
                            @Override
                            public void ended(SweepRun run) {
                                files.ended(run);
                            }

                            @Override
                            public void completed(SweepRun run) {
                                // a run that has its row has its capsule, too, wherever the process ends
                                follow(run, recorder, progress);
                                files.completed(run);
                            }
                        },
                        progress);
                files.finish(result, output.columns());
                execution.versionNotes().forEach(terminal.err()::println);
                output.kept(folder);
                return result;
            }
        }
    }

    private SweepResult run(SweepSink sink, SweepProgress progress) {
        execution.forecasting(forecast -> tell("expected     another " + forecast.text() + " at most with "
                + execution.workers() + (execution.workers() == 1 ? " worker" : " workers") + ", as " + forecast.runs()
                + " of the runs tell"));
        return execution.run(sink, progress::begin);
    }

    private void tell(String line) {
        if (!json) {
            terminal.out().println(line);
            terminal.out().flush();
        }
    }

    private void follow(SweepRun run, Recorder recorder, SweepProgress progress) {
        if (execution.isNew(run)) {
            recorder.completed(run);
        }
        output.completed(run);
        ineffectiveFaults.add(
                execution.plan().axes().isEmpty() ? "" : run.cell().text(), run.result());
        Capsule capsule = run.capsule();
        if (capsule != null) {
            Path file = capsule.write(
                    folder == null ? Path.of("") : SweepFolder.capsules(folder),
                    "cell-" + run.cell().index());
            if (firstCapsule == null) {
                firstCapsule = file;
            }
        }
        thresholds.add(
                run.result(), run.cell().text() + ", seed " + run.result().seed());
        events += run.result().events();
        progress.ended(run.index() + 1L, execution.plan().runs(), events);
    }

    private void report(SweepResult result, double wallSeconds) {
        if (json) {
            Object object = FaultNotes.inJson(output.toJson(result, wallSeconds), ineffectiveFaults);
            terminal.out().println(LockstepMapper.json().write(object));
        } else {
            FaultNotes.of(ineffectiveFaults).forEach(terminal.out()::println);
            output.print(terminal.out(), result, wallSeconds);
            if (!result.isComplete()) {
                terminal.out()
                        .println("interrupted: " + result.runs() + " of "
                                + execution.plan().runs() + " runs");
            }
        }
        terminal.out().flush();
        PrintStream stream = json ? terminal.err() : terminal.out();
        thresholds.print(stream);
        stream.flush();
        if (firstCapsule != null) {
            Failures.printReplay(stream, firstCapsule);
            stream.flush();
        }
        output.write(result, stream);
        report.write(
                command -> SweepLines.withChecks(
                        FaultNotes.on(output.page(result, thresholds, wallSeconds, command), ineffectiveFaults),
                        result),
                stream);
    }
}
