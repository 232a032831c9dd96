package dev.lockstep.cli.study;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.cli.CommandSession;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Failures;
import dev.lockstep.cli.ProgressDisplay;
import dev.lockstep.cli.ShrinkSession;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.history.DuckDbLibrary;
import dev.lockstep.history.ParquetFile;
import dev.lockstep.recording.Recorder;
import dev.lockstep.report.SweepCollector;
import dev.lockstep.report.SweepOutput;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.FitSweep;
import dev.lockstep.sweep.RunColumns;
import dev.lockstep.sweep.ShardThresholds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepFolder;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.threshold.ThresholdOutcome;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a sweep on the command line: shows progress, saves the runs and reports the results. */
final class SweepSession {

    private final CommandSession session;
    private final SweepExecution execution;
    private final SweepOutput output;
    private final Thresholds thresholds;

    private final @Nullable Path folder;
    private final FitSweep fits;
    private final SweepCollector collector;
    private boolean isParquet;
    private boolean shrink;
    private boolean isResumed;
    private long events;

    SweepSession(
            CommandSession session,
            SweepExecution execution,
            SweepOutput output,
            Thresholds thresholds,
            @Nullable Path folder) {
        this(session, execution, new FitSweep(execution, false), output, thresholds, folder);
    }

    SweepSession(
            CommandSession session,
            SweepExecution execution,
            FitSweep fits,
            SweepOutput output,
            Thresholds thresholds,
            @Nullable Path folder) {
        this.fits = fits;
        this.session = session;
        this.execution = execution;
        this.output = output;
        this.thresholds = thresholds;
        this.folder = folder;
        this.collector = new SweepCollector(fits, output, folder == null ? Path.of("") : SweepFolder.capsules(folder));
    }

    /** Sets whether to resume the sweep in the output directory, if there is one. */
    SweepSession resuming(boolean isWanted) {
        isResumed = isWanted;
        return this;
    }

    /** Sets whether to also save the runs as Parquet. */
    SweepSession withParquet(boolean isWanted) {
        if (isWanted) {
            // fail before the runs, not after them
            DuckDbLibrary.require();
        }
        isParquet = isWanted;
        return this;
    }

    /** Prints the projected time of a long sweep, and a {@code --set} that shortens it. */
    SweepSession reportingCost() {
        execution.reportingCost(line -> ProgressDisplay.printLine(session, line), true);
        return this;
    }

    /** Sets whether to shrink the first failure. */
    SweepSession shrinking(boolean isWanted) {
        shrink = isWanted;
        return this;
    }

    /** Runs the sweep until it ends or is interrupted, records it under {@code subject}, and returns the exit code. */
    int run(String subject) {
        session.onInterrupt(fits::stop);
        execution.preparing(thresholds::prepare);
        Recorder recorder = session.startRecording(subject, execution.plan().runs());
        if (!session.isJson()) {
            output.printHeading(session.out());
        }
        session.studies(execution.plan().cells().stream().map(Cell::scenario).toList());
        collector.announcement(true).ifPresent(session.messages()::println);
        long startNanos = System.nanoTime();
        SweepResult best = output.counted(execute(recorder));
        double wallSeconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        SweepResult result = fits.runs() == 0 ? best : withAlternatives(best);
        session.fingerprint(result.fingerprint());
        report(result, wallSeconds);
        if (shrink && !session.isInterrupted()) {
            collector.firstCapsule().ifPresent(capsule -> ShrinkSession.afterFailure(session, capsule));
        }
        return exitCode(output.forExitCode(result));
    }

    private int exitCode(SweepResult result) {
        if (session.isInterrupted() && !(result.isComplete() && fits.isComplete())) {
            return ExitCode.INTERRUPTED;
        }
        return result.held() && thresholds.areKept() && output.isGood()
                ? ExitCode.HELD
                : ExitCode.ofFailure(result.checks(), session);
    }

    private SweepResult execute(Recorder recorder) {
        try (SweepProgress progress = new SweepProgress(session)) {
            if (folder == null) {
                return run(run -> follow(run, recorder, progress), progress);
            }
            try (SweepFolder files = fits.open(session.outputLock(folder), isResumed, session::status)) {
                SweepSink sink =
                        files.saving(execution, isResumed, session::status, run -> follow(run, recorder, progress));
                ShardThresholds.write(
                        folder,
                        execution.plan(),
                        thresholds.outcomes().stream()
                                .map(ThresholdOutcome::threshold)
                                .toList());
                SweepResult result = run(sink, progress);
                files.finish(result, output.columns());
                execution.versionNotes().forEach(session.err()::println);
                output.saved(folder);
                if (isParquet) {
                    ParquetFile.write(
                            SweepFolder.runs(folder),
                            column -> RunColumns.sqlType(execution.plan(), column),
                            folder.resolve("runs.parquet"));
                }
                return result;
            }
        }
    }

    private SweepResult withAlternatives(SweepResult best) {
        events = 0;
        try (SweepProgress progress = new SweepProgress(session)) {
            return session.expendable(() -> fits.runAfter(best, folder, isResumed, session::status, run -> {
                collector.completedAlternative(run, thresholds);
                events += run.result().events();
                progress.ended(run.index() + 1L, fits.runs(), events);
            }));
        }
    }

    private SweepResult run(SweepSink sink, SweepProgress progress) {
        execution.forecasting(forecast -> session.status("expected     another " + forecast.text() + " at most with "
                + execution.workers() + (execution.workers() == 1 ? " worker" : " workers") + ", estimated from "
                + NumberFormats.counted(forecast.runs(), "run")));

        Supplier<SweepResult> runs = () -> execution.run(sink, progress::begin);
        return execution.isSimulatedLocally() ? session.expendable(runs) : runs.get();
    }

    private void follow(SweepRun run, Recorder recorder, SweepProgress progress) {
        if (execution.isNew(run)) {
            execution
                    .takeReal(run)
                    .ifPresentOrElse(
                            real -> recorder.add(
                                    run.cell().scenario(), run.cell().parameters(), real),
                            () -> recorder.completed(run));
        }
        collector.completed(run, thresholds);
        events += run.result().events();
        progress.ended(run.index() + 1L, execution.plan().runs(), events);
    }

    private void report(SweepResult result, double wallSeconds) {
        PrintStream stream = session.messages();
        List<String> replay =
                collector.firstCapsule().map(Failures::replayLines).orElse(List.of());
        if (session.isJson()) {
            session.printJson(thresholds.inJson(collector.toJson(result, wallSeconds)));
            thresholds.print(stream);
            replay.forEach(stream::println);
        } else {
            session.printText(
                    collector.summary(result, wallSeconds, thresholds, replay),
                    out -> collector.print(out, result, wallSeconds));
        }
        if (!result.isComplete()) {
            session.status("interrupted: "
                    + NumberFormats.countedOf(result.runs(), execution.plan().runs(), "run"));
        } else if (!fits.isComplete()) {
            session.status("interrupted: runs of the equally good fits are missing");
        }
        output.write(result, stream);
        session.writeReport(command -> collector.page(result, thresholds, wallSeconds, command));
    }

    /** Shows the number of completed runs, then the progress of each run that executes exclusively. */
    private static final class SweepProgress implements AutoCloseable {

        private final CommandSession session;

        private ProgressDisplay shown;
        private boolean isOfOneRun;

        SweepProgress(CommandSession session) {
            this.session = session;

            this.shown = ProgressDisplay.ofSweep(session);
        }

        /** Updates the number of completed runs and their total events. */
        synchronized void ended(long runs, long all, long events) {
            if (!isOfOneRun) {
                shown.reached(runs, all, events);
            }
        }

        /** Replaces the current progress bar with one for an exclusive run that is starting. */
        synchronized ProgressListener begin(Cell cell) {
            shown.close();
            isOfOneRun = true;
            shown = ProgressDisplay.ofRun(session, cell.scenario().name());
            return shown;
        }

        @Override
        public synchronized void close() {
            shown.close();
        }
    }
}
