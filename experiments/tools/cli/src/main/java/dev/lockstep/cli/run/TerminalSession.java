package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.CommandLines;
import dev.lockstep.cli.shared.CommandSession;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.cli.shared.Exports;
import dev.lockstep.cli.shared.Failures;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.report.ExperimentReport;
import dev.lockstep.report.RunDetails;
import dev.lockstep.report.RunReport;
import dev.lockstep.report.RunSummary;
import dev.lockstep.report.ShownResult;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Summary;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.Conclusion;
import dev.lockstep.scenario.Expectations;
import dev.lockstep.scenario.ExperimentSession;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.MetricSelection;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Trial;
import dev.lockstep.scenario.progress.ConsoleProgress;
import dev.lockstep.scenario.progress.WorkMeter;
import dev.lockstep.study.Frames;
import dev.lockstep.study.sweep.ExperimentTrials;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.threshold.Thresholds;
import dev.lockstep.threshold.WindowWatch;
import dev.lockstep.views.OutcomeJson;
import dev.lockstep.views.SummaryText;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The command line's {@link ExperimentSession}: executes an experiment's runs, saves their outputs and tracks failures.
 */
final class TerminalSession implements ExperimentSession {

    private static final int MAX_PRINTED_NODES = 1_000;
    private static final List<String> LISTS_BY_NODE = List.of("nodes", "nodeCpuSeconds");

    private final CommandSession session;
    private final Scenario scenario;
    private final @Nullable Record parameters;
    private final Seeds seeds;
    private final boolean json;
    private final RunArtifacts artifacts;
    private final Thresholds thresholds;
    private final AlertLines alerts;
    private final ExperimentOutput output;
    private final RunLog log;

    /** The latest result that the experiment has reported. */
    private @Nullable ShownResult shown;

    private Exports exports;
    private final Set<Long> exportedSeeds = ConcurrentHashMap.newKeySet();

    private String interruption = "";
    private LongFunction<String> repetition = seed -> "--seed " + seed;

    /** The details of the latest run, and that run's fingerprint. */
    private RunDetails details = RunDetails.NONE;

    private String detailsFingerprint = "";

    private int workers = Runtime.getRuntime().availableProcessors();
    private boolean areWorkersRequested;
    private Consumer<String> memoryCause = cause -> {};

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
        this.exports = Exports.none(session);
        this.alerts = new AlertLines(session);
        this.log = new RunLog(List.of())
                .evaluating(thresholds)
                .keepingValues(session.reports().needsTable());
        this.output = new ExperimentOutput(session);
    }

    /** Sets the command that repeats the run with a seed. */
    void repeatedBy(LongFunction<String> command) {
        repetition = command;
    }

    /** Sets the number of threads, for trials or for one long run. */
    void parallel(int count) {
        workers = count;
        areWorkersRequested = true;
    }

    /** Sets the receiver of the cause to name if a single run exhausts the heap. */
    void reportHeapCauseTo(Consumer<String> receiver) {
        memoryCause = receiver;
    }

    void exportTo(Exports files) {
        exports = files;
    }

    /** Only the seed identifies the rows of a run, so an experiment that varies anything else has no export, table or figure. */
    private Exports.Capture capture(Run run) {
        if (needsRows() && !(run.scenario().equals(scenario) && exportedSeeds.add(run.seed()))) {
            throw notExportable();
        }
        return exports.attach(Map.of(), scenario, run::record);
    }

    private boolean needsRows() {
        return exports.isRequested() || session.reports().needsTable();
    }

    private InvalidInputException notExportable() {
        String option = session.reports()
                .firstOfTable()
                .or(session.reports()::firstRecorded)
                .orElse("--export");
        return new InvalidInputException(option
                + " cannot be combined with an experiment that derives its own runs; for its scenario alone, use "
                + CommandLines.mention("sweep " + scenario.name() + " --seeds " + seeds.text()
                        + (option.equals("--export") ? "" : " " + option)));
    }

    void writeExports() {
        long runs = log.checks().runs().total();
        if (exports.isRequested() && runs == 0) {
            throw notExportable();
        } else if (runs < seeds.count()) {
            exports.hasOnly("the first " + runs + " of " + seeds.count() + " seeds");
        }
        exports.write();
    }

    void printHeading() {
        session.declareRuns();
        new SummaryText(withSetUp(new Summary()), session.layout()).setUp().forEach(session::status);
    }

    private Summary withSetUp(Summary summary) {
        summary.setUp(SetUpText.of(scenario.name(), List.of(scenario), seeds));
        if (parameters != null) {
            // a space before each field lets a screen break the line there
            summary.setUp(
                    "experiment " + LockstepMapper.json().write(parameters).replaceAll(",(\"\\w+\":)", ", $1"));
        }
        return summary;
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
        HeapCause heap = new HeapCause(scenario, memoryCause);
        Run run = Runner.prepare(scenario, seed, artifacts.observers());
        if (areWorkersRequested) {
            run.threads(workers);
        }
        WindowWatch windows = thresholds.watch(run, alert -> alerts.print(alert, ""));
        Exports.Capture capture = capture(run);
        RunResult result;
        try (ConsoleProgress progress = session.progress(ConsoleProgress.Unit.VIRTUAL_TIME)) {
            progress.simulating(List.of(scenario), 1);
            ProgressListener listener = ProgressListener.both(progress, run.stoppingWhen(session::isInterrupted));
            result = interruptibly(() -> run.execute(ProgressListener.both(listener, heap.following(run))));
        }
        session.requireNotAbandoned();
        details = RunDetails.of(run);
        detailsFingerprint = result.fingerprint();
        if (session.isInterrupted()) {
            artifacts.savePartial(run, result);
            capture.addPartial(result);
            if (session.reports().needsTable()) {
                log.values()
                        .add(
                                Cell.of(0, Map.of(), scenario),
                                result,
                                result.held() ? RunValues.INTERRUPTED : RunValues.FAILED);
            }
            thresholds.addPartial(result, windows, "seed " + seed);
            interruption = "interrupted " + RunReport.partial(scenario, result);
            print(result);
            throw new CancellationException("interrupted");
        }
        if (workers > 1 && result.held()) {
            run.whyOneThread()
                    .ifPresent(reason -> session.err().println("note: all nodes ran on one thread: " + reason));
        }
        artifacts.saveMain(run, result);
        capture.add(result);
        log.add(scenario, result, windows);
        artifacts.saveThresholds(thresholds);
        output.afterRun();
        return result;
    }

    /** With {@code --out}, Ctrl-C waits for the partial result, so that it can be saved. */
    private <T> T interruptibly(Supplier<T> simulation) {
        return session.watchingInterrupt(
                artifacts.folder() == null ? () -> session.expendable(simulation) : simulation);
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
            progress.work().plan(count);
            progress.simulating(List.of(scenario), count).reached(0, count, 0);
            while (!artifacts.isPropertyViolated() && (submitted < count || pool.pending() > 0)) {
                if (submitted < count && pool.pending() < workers * OrderedExecutor.WINDOW_PER_WORKER) {
                    Trial trial = trialOf.apply(submitted);
                    long trialSeed = seedOfTrial(submitted++);
                    pool.submit(() -> runTrial(trial, trialSeed, progress.work().begin(1)));
                } else {
                    FinishedTrial ended = pool.take();
                    session.requireNotAbandoned();
                    results.add(ended.result());
                    log.add(ended.run().scenario(), ended.result(), ended.windows());
                    output.afterRun();
                    artifacts.saveTrial(ended.run(), ended.result());
                    artifacts.saveThresholds(thresholds);
                    ended.capture().add(ended.result());
                    events += ended.result().events();
                    progress.reached(results.size(), count, events);
                }
            }
        } catch (CancellationException interrupted) {
            session.requireNotAbandoned();
            interruption = "interrupted after " + results.size() + " of " + count + " trials";
            if (!results.isEmpty()) {
                printTrials(results, new TreeMap<>());
            }
            throw interrupted;
        }
        return results;
    }

    private record FinishedTrial(Run run, RunResult result, WindowWatch windows, Exports.Capture capture) {}

    private FinishedTrial runTrial(Trial trial, long seed, WorkMeter.Part part) {
        Run run = Runner.prepare(trial.scenario(), seed, trial.observers());
        WindowWatch windows = thresholds.watch(run, alert -> alerts.print(alert, ", with seed " + seed));
        Exports.Capture capture = capture(run);
        if (trial.listener() != null) {
            run.observedSimulation().listen(trial.listener());
        }
        RunResult result = run.execute(ProgressListener.both(
                ProgressListener.both(ProgressListener.cancellingWhen(session::isInterrupted), part.listener()),
                (nowNanos, endNanos, events) -> {
                    if (trial.isDecided().test(nowNanos)) {
                        run.observedSimulation().stop();
                    }
                }));
        part.finish();
        return new FinishedTrial(run, result, windows, capture);
    }

    @Override
    public void print(RunResult result) {
        boolean isLatest = result.fingerprint().equals(detailsFingerprint);
        show(new RunSummary(scenario, result, isLatest ? details : RunDetails.NONE), json ? asPrinted(result) : result);
    }

    /** Omits the lists by node of a large cluster, which would be nearly all of the output. {@code run.json} has them. */
    private Object asPrinted(RunResult result) {
        if (scenario.nodes() <= MAX_PRINTED_NODES || session.layout() == Summary.Layout.LEADING) {
            return result;
        }
        RunResult without = result;
        for (String list : LISTS_BY_NODE) {
            without = RecordCopy.with(without, list, List.of());
        }
        return ((ObjectNode) LockstepMapper.json().toTree(without)).remove(LISTS_BY_NODE);
    }

    @Override
    public void printTrials(List<RunResult> results, SortedMap<String, double[]> measured) {
        printTrials(results, measured, new TreeMap<>());
    }

    @Override
    public void printTrials(
            List<RunResult> results, SortedMap<String, double[]> measured, SortedMap<String, Long> counts) {
        Map<String, Object> fields = new LinkedHashMap<>(Map.of("counts", counts));
        if (parameters != null) {
            fields.put("experiment", parameters);
        }
        show(new ExperimentTrials(scenario, seeds, results, measured, fields), Map.of());
    }

    private void show(ShownResult result, Object asJson) {
        output.release();
        shown = result;
        if (json) {
            printJson(result, asJson);
        } else {
            output.hold(result);
        }
    }

    @Override
    public void printJson(Object value) {
        output.release();
        printJson(null, value);
    }

    private void printJson(@Nullable ShownResult result, Object value) {
        Outcome outcome = session.reports().completed(verdict(result).json(() -> value));
        session.printJson(OutcomeJson.of(interruption.isEmpty() ? outcome : outcome.interrupted(interruption)));
    }

    /** Writes the experiment's output as pages, and its runs as tables and figures. */
    void writeReports() {
        Outcome outcome = outcome(shown).tabulated(this::table);
        if (!interruption.isEmpty()) {
            outcome.interrupted(interruption);
        }
        session.reports().write(outcome, command -> {
            output.blocks().forEach(outcome.summary()::answer);
            return ExperimentReport.page(outcome, scenario, command);
        });
    }

    /** Returns the most recent capsule, which records a property violation if there was one. */
    Optional<Path> lastCapsule() {
        return artifacts.capsules().stream().reduce((first, second) -> second);
    }

    /** Returns a row for each run. */
    private Frame table(List<String> metrics) {
        if (log.values().runs().isEmpty()) {
            throw interruption.isEmpty() ? notExportable() : new InvalidInputException("no run has finished");
        }
        return Frames.of(log, metrics.isEmpty() ? MetricSelection.of(scenario).names() : metrics);
    }

    /** Prints what is known of an experiment that was interrupted or threw an exception. An interrupted one also has its report. */
    void abort() {
        if (interruption.isEmpty() && log.checks().runs().total() == 0) {
            output.release();
        } else {
            session.conclude(printOutcome(interruption.isEmpty() ? "the experiment did not finish" : interruption));
        }
        if (!interruption.isEmpty()) {
            writeReports();
            exports.write();
        }
    }

    /** Prints the verdict, any failures and the results, and returns the exit code. */
    int finish() {
        return ExitCode.of(printOutcome(""), session);
    }

    /** Prints the outcome, with the reason why it is incomplete unless that is empty. */
    private Outcome printOutcome(String unfinished) {
        Outcome outcome = outcome(json ? shown : output.held());
        if (!unfinished.isEmpty()) {
            outcome.interrupted(unfinished);
        }
        if (json) {
            output.release();
            boolean isInJson = (outcome.status() == Conclusion.UNDECIDED || outcome.status() == Conclusion.WAIVED)
                    && shown != null
                    && shown.checks().runs().equals(log.checks().runs());
            if (isInJson || outcome.status() == Conclusion.PASSED) {
                thresholds.print(session.err());
            } else {
                outcome.findings().forEach(session.err()::println);
            }
        } else {
            output.print(outcome);
        }
        return outcome;
    }

    /** The runs that an experiment executes by itself count only if it prints their results through the session. */
    private Outcome verdict(@Nullable ShownResult result) {
        Outcome outcome = ExperimentReport.outcome(scenario, result, log);
        return outcome.log().checks().runs().total() > 0 || !interruption.isEmpty()
                ? outcome
                : outcome.undecided(
                        "UNDECIDED: nothing was checked, because the experiment gave its session no run",
                        !Expectations.of(scenario.checks()).waivesUndecided());
    }

    private Outcome outcome(@Nullable ShownResult result) {
        Outcome outcome = verdict(result);
        Summary summary = withSetUp(outcome.summary());
        artifacts.capsules().forEach(capsule -> summary.commands(Failures.replayLines(capsule)));
        if (artifacts.capsules().size() == 1 && shown instanceof RunSummary run) {
            summary.answer(
                    run.result().violations().stream().map(KnownFailure::advice).toList());
        }
        return outcome.repeating(log, run -> repetition.apply(run.seed()));
    }
}
