package dev.lockstep.cli.run;

import dev.lockstep.cli.CommandSession;
import dev.lockstep.cli.ExitCode;
import dev.lockstep.cli.Failures;
import dev.lockstep.data.ExtendedObject;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.page.Page;
import dev.lockstep.report.ExperimentPage;
import dev.lockstep.report.FaultNotes;
import dev.lockstep.report.NoteReport;
import dev.lockstep.report.NoteText;
import dev.lockstep.report.RunDetails;
import dev.lockstep.report.RunPage;
import dev.lockstep.report.RunReport;
import dev.lockstep.report.Summary;
import dev.lockstep.report.TrialsPage;
import dev.lockstep.report.TrialsReport;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.ConsoleProgress;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.NoteCounts;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.StopWatch;
import dev.lockstep.scenario.Trial;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The command line's {@link ExperimentSession}: executes an experiment's runs, saves their outputs and tracks failures.
 */
final class TerminalSession implements ExperimentSession {

    private final CommandSession session;
    private final Scenario scenario;
    private final @Nullable Record parameters;
    private final Seeds seeds;
    private final boolean json;
    private final RunArtifacts artifacts;
    private final Thresholds thresholds;
    private final AlertLines alerts;
    private final ExperimentOutput output;
    private final NoteCounts noteCounts = new NoteCounts();
    private final NoteReport notes = new NoteReport(noteCounts);
    private CheckSummary checks = CheckSummary.EMPTY;
    private @Nullable RunResult shown;
    private @Nullable TrialsReport shownTrials;

    /** The trial that a page plots over time: the first that failed, or else the first. */
    private @Nullable RunResult plottedTrial;

    /** The details of the latest run, and that run's fingerprint. */
    private RunDetails details = RunDetails.NONE;

    private String detailsFingerprint = "";

    private @Nullable CompilerChoice compilers;

    private int workers = Runtime.getRuntime().availableProcessors();
    private boolean areWorkersRequested;

    TerminalSession(
            CommandSession session,
            Scenario scenario,
            @Nullable Record parameters,
            Seeds seeds,
            RunArtifacts artifacts,
            Thresholds thresholds) {
        this.session = session;
        this.scenario = scenario;
        this.parameters = parameters;
        this.seeds = seeds;
        this.json = session.isJson();
        this.artifacts = artifacts;
        this.thresholds = thresholds;
        this.alerts = new AlertLines(session);
        this.output = new ExperimentOutput(session);
    }

    /** Prints results as a summary that fits one screen, leaving room for {@code trailingLines}. */
    void summarize(int trailingLines) {
        output.summarize(trailingLines);
    }

    /** Sets the number of threads, for trials or for one long run. */
    void parallel(int count) {
        workers = count;
        areWorkersRequested = true;
    }

    /** Lets the length of the run decide which JIT compilers it and the next one get. */
    void chooseCompilers(CompilerChoice choice) {
        compilers = choice;
    }

    void printHeading() {
        output.printHeading("seed " + seed() + "   scenario " + scenario.name());
        session.runs(scenario);
        if (seeds.count() == 1) {
            output.printNotes(scenario);
        }
        if (parameters != null) {
            output.printHeading("experiment " + LockstepMapper.json().write(parameters));
        }
    }

    @Override
    public Scenario scenario() {
        return scenario;
    }

    @Override
    public <P extends Record> P parameters(Class<P> type) {
        if (parameters == null) {
            throw new ClassCastException("the experiment has no parameters of its own");
        }
        return type.cast(parameters);
    }

    @Override
    public Optional<Path> folder() {
        return Optional.ofNullable(artifacts.folder());
    }

    @Override
    public long seed() {
        return seeds.at(0);
    }

    @Override
    public long seedOfTrial(int index) {
        return index < seeds.count() ? seeds.at(index) : seeds.others().at(0) + (index - seeds.count());
    }

    /** Returns the seeds as text if the first seed and the number of trials do not imply them. */
    private @Nullable String listedSeeds() {
        return seeds.text().contains(",") ? seeds.text() : null;
    }

    @Override
    public int trials() {
        return seeds.count();
    }

    @Override
    public boolean isJson() {
        return json;
    }

    @Override
    public PrintStream out() {
        return output.out();
    }

    @Override
    public RunResult run(Scenario scenario, long seed) {
        output.beforeRun();
        Run run = Runner.prepare(scenario, seed, artifacts.observers());
        if (areWorkersRequested) {
            run.threads(workers);
        }
        WindowWatch windows = thresholds.watch(run, alert -> alerts.print(alert, ""));
        RunResult result;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.VIRTUAL_TIME)) {
            ProgressListener listener = ProgressListener.both(progress, run.stoppingWhen(session::isInterrupted));
            result = interruptibly(() -> execute(run, listener));
        }
        session.requireNotAbandoned();
        details = RunDetails.of(run);
        detailsFingerprint = result.fingerprint();
        if (session.isInterrupted()) {
            artifacts.savePartial(run, result);
            session.messages().println("interrupted " + RunReport.partial(scenario, result));
            print(result);
            throw new CancellationException("interrupted");
        }
        if (workers > 1 && result.held()) {
            run.whyOneThread()
                    .ifPresent(reason -> session.err().println("note: the simulation ran on one thread: " + reason));
        }
        artifacts.saveMain(run, result);
        count(scenario, result);
        thresholds.add(result, windows, "with seed " + seed);
        return result;
    }

    /** With {@code --out}, Ctrl-C waits for the partial result, so that it can be saved. */
    private <T> T interruptibly(Supplier<T> simulation) {
        return session.watchingInterrupt(
                artifacts.folder() == null ? () -> session.expendable(simulation) : simulation);
    }

    private void count(Scenario ofRun, RunResult result) {
        checks = checks.plus(result.checks());
        noteCounts.add("", ofRun, result);
        output.afterRun();
    }

    private RunResult execute(Run run, ProgressListener listener) {
        if (compilers == null) {
            return run.execute(listener);
        }
        StopWatch watch = StopWatch.start();
        // a restart would repeat the alerts
        ProgressListener restarting =
                compilers.listener(() -> session.isInterrupted() || !alerts.isEmpty() ? 0 : watch.cpuSeconds());
        RunResult result = run.execute(ProgressListener.both(listener, restarting));
        if (!session.isInterrupted()) {
            compilers.completed(result.cpuSeconds());
        }
        return result;
    }

    @Override
    public List<RunResult> runTrials(int count, IntFunction<Trial> trialOf) {
        output.beforeRun();
        return interruptibly(() -> trialResults(count, trialOf));
    }

    private List<RunResult> trialResults(int count, IntFunction<Trial> trialOf) {
        List<RunResult> results = new ArrayList<>();
        long events = 0;
        int submitted = 0;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.RUNS);
                OrderedExecutor<FinishedTrial> pool = new OrderedExecutor<>("trial-worker", workers)) {
            while (!artifacts.isPropertyViolated() && (submitted < count || pool.pending() > 0)) {
                if (submitted < count && pool.pending() < workers * OrderedExecutor.WINDOW_PER_WORKER) {
                    Trial trial = trialOf.apply(submitted);
                    long trialSeed = seedOfTrial(submitted++);
                    pool.submit(() -> runTrial(trial, trialSeed));
                } else {
                    FinishedTrial ended = pool.take();
                    session.requireNotAbandoned();
                    results.add(ended.result());
                    count(ended.run().scenario(), ended.result());
                    artifacts.saveTrial(ended.run(), ended.result());
                    thresholds.add(
                            ended.result(),
                            ended.windows(),
                            "with seed " + ended.result().seed());
                    events += ended.result().events();
                    progress.reached(results.size(), count, events);
                }
            }
        } catch (CancellationException interrupted) {
            session.requireNotAbandoned();
            session.messages().println("interrupted after " + results.size() + " of " + count + " trials");
            if (!results.isEmpty()) {
                printTrials(results, new TreeMap<>());
            }
            throw interrupted;
        }
        return results;
    }

    private record FinishedTrial(Run run, RunResult result, WindowWatch windows) {}

    private FinishedTrial runTrial(Trial trial, long seed) {
        Run run = Runner.prepare(trial.scenario(), seed, trial.observers());
        WindowWatch windows = thresholds.watch(run, alert -> alerts.print(alert, ", with seed " + seed));
        if (trial.listener() != null) {
            run.observedSimulation().listen(trial.listener());
        }
        RunResult result = run.execute(ProgressListener.both(
                ProgressListener.cancellingWhen(session::isInterrupted), (nowNanos, endNanos, events) -> {
                    if (trial.isDecided().test(nowNanos)) {
                        run.observedSimulation().stop();
                    }
                }));
        return new FinishedTrial(run, result, windows);
    }

    @Override
    public void print(RunResult result) {
        output.release();
        shown = result;
        if (json) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("notes", NoteText.of(scenario, result));
            fields.putAll(FaultNotes.fields(noteCounts));
            session.printJson(thresholds.inJson(new ExtendedObject(result, fields)));
        } else {
            RunDetails ofResult = detailsOf(result);
            output.hold(new ExperimentOutput.Result(
                    maxLines -> RunReport.summary(result, maxLines, session.isInteractive()),
                    () -> RunReport.lead(result),
                    List.of(),
                    List.of(),
                    out -> RunReport.printTables(result, ofResult, out)));
        }
    }

    /** Returns the notes of all runs. With one seed, the heading has those of the scenario. */
    private List<String> notesAfterHeading() {
        List<String> printed = seeds.count() == 1 ? scenario.notes() : List.of();
        return new NoteReport(noteCounts, note -> !printed.contains(note.subject())).notes();
    }

    private RunDetails detailsOf(RunResult result) {
        return result.fingerprint().equals(detailsFingerprint) ? details : RunDetails.NONE;
    }

    @Override
    public void printTrials(List<RunResult> results, SortedMap<String, double[]> measured) {
        printTrials(results, measured, new TreeMap<>());
    }

    @Override
    public void printTrials(
            List<RunResult> results, SortedMap<String, double[]> measured, SortedMap<String, Long> counts) {
        TrialsReport report = TrialsReport.of(parameters, results, measured, counts);
        output.release();
        shownTrials = report;
        plottedTrial =
                results.stream().filter(result -> !result.held()).findFirst().orElse(results.get(0));
        if (json) {
            String listed = listedSeeds();
            printJson(listed == null ? report : new ExtendedObject(report, "seeds", listed));
        } else {
            output.hold(new ExperimentOutput.Result(
                    maxLines -> report.summary(listedSeeds(), maxLines, session.isInteractive()),
                    report::lead,
                    notes.conditions(),
                    notesAfterHeading(),
                    out -> report.printTables(out, listedSeeds())));
        }
    }

    @Override
    public void printJson(Object value) {
        output.release();
        session.printJson(thresholds.inJson(notes.inJson(value)));
    }

    /**
     * Returns the experiment's output as a report page.
     *
     * @param command the command that reproduces it
     */
    Page page(String command) {
        if (shown != null) {
            Page page = ExperimentPage.extend(
                    RunPage.of(scenario, shown, detailsOf(shown), thresholds, command), output.blocks(), checks, 1);
            return checks.runs().total() > 1 ? notes.on(page) : page;
        }
        Page page = shownTrials == null
                ? ExperimentPage.of(scenario, seed(), output.blocks(), checks, thresholds, command)
                : ExperimentPage.extend(
                        TrialsPage.of(scenario, shownTrials, listedSeeds(), plottedTrial, thresholds, command),
                        output.blocks(),
                        checks,
                        shownTrials.trials());
        return notes.on(page);
    }

    /** Returns the most recent capsule, which records a property violation if there was one. */
    Optional<Path> lastCapsule() {
        return artifacts.capsules().stream().reduce((first, second) -> second);
    }

    /** Prints what is known of an experiment that was interrupted or threw an exception. */
    void abort() {
        if (json || checks.runs().total() == 0) {
            output.release();
        } else if (!output.holdsResult()) {
            output.release();
            outcome().print(session.out());
        } else {
            output.releaseWith(outcome());
        }
        session.out().flush();
    }

    private Summary outcome() {
        return new Summary().thresholds(thresholds).findings(replayLines());
    }

    /** Prints the verdict, any failures and the results, and returns the exit code. */
    int finish() {
        boolean hasOtherRuns =
                checks.runs().total() > (shownTrials != null ? shownTrials.trials() : shown != null ? 1 : 0);
        if (json) {
            output.release();
            if (hasOtherRuns && checks.status() != CheckStatus.PASSED) {
                printChecks(session.messages());
            }
            thresholds.print(session.messages());
            replayLines().forEach(session.messages()::println);
        } else if (output.holdsResult() && !hasOtherRuns) {
            output.releaseWith(outcome());
        } else {
            printOwnTables(outcome());
        }
        session.messages().flush();
        return artifacts.capsules().isEmpty() && thresholds.areKept()
                ? ExitCode.HELD
                : ExitCode.ofFailure(checks, session);
    }

    /** Prints the output of an experiment that does not report its runs as one result. */
    private void printOwnTables(Summary outcome) {
        outcome.results(output.take());
        if (shownTrials == null) {
            outcome.results(notesAfterHeading());
        }
        if (checks.runs().total() == 0) {
            outcome.print(session.out());
        } else {
            output.print(Summary.of(checks).with(outcome), this::printChecks);
        }
    }

    private void printChecks(PrintStream out) {
        CheckText.lines(checks).forEach(out::println);
        out.println(CheckText.verdict(checks, "runs"));
    }

    private List<String> replayLines() {
        List<String> lines = new ArrayList<>();
        artifacts.capsules().forEach(capsule -> lines.addAll(Failures.replayLines(capsule)));
        if (artifacts.capsules().size() == 1 && shown != null) {
            shown.violations().forEach(violation -> lines.add(KnownFailure.advice(violation)));
        }
        return lines;
    }
}
