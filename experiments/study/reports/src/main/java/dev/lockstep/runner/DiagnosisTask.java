package dev.lockstep.runner;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.bottleneck.Effect;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.report.setup.SweepLines;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.RunChecks;
import dev.lockstep.study.diagnosis.DiagnosisReport;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepCpuMeter;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.tuning.Goal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Observes a scenario, and then compares it with a remedy for each possible bottleneck.
 *
 * <p>If the scenario allows short runs and there are several remedies, they are compared with the unchanged scenario in
 * runs that serve 50,000 requests over all seeds: 10 s after the start-up for five seeds at 1,000 op/s. As in a
 * capacity search, runs of the full length must confirm them: all seeds of the unchanged scenario, and the first seed
 * of each remedy that is named above the table. They must pass their checks, serve as well, and agree on the objective
 * within 2 %. Otherwise, or if the short runs are undecided, all remedies run at the full length.
 */
public final class DiagnosisTask implements StudyTask {

    private final Scenario scenario;
    private final Seeds seeds;
    private final @Nullable Goal goal;
    private final int workers;
    private volatile SweepExecution phase;
    private volatile boolean isStopped;

    /** Every executed run, once. */
    private final List<SweepRun> runs = new ArrayList<>();

    private final Set<SweepRun> counted = Collections.newSetFromMap(new IdentityHashMap<>());
    private ProgressListener polling = ProgressListener.NONE;
    private ProgressListener progress = ProgressListener.NONE;
    private SweepSink recorder = SweepSink.NONE;

    /** The metrics of the latest comparison. */
    private RunValues values = new RunValues();

    private long plannedRuns;
    private long events;
    private @Nullable Diagnosis diagnosis;
    private boolean hasOriginalFailed;

    /** Validates the input. Without a goal, the runs of the scenario choose one. */
    public DiagnosisTask(Scenario scenario, Seeds seeds, @Nullable Goal goal, int workers) {
        this.scenario = scenario;
        this.seeds = seeds;
        this.goal = goal;
        this.workers = workers;
        this.phase = BottleneckAnalysis.prepareObservation(scenario, seeds, goal, workers);
    }

    @Override
    public Plan plan() {
        String setUp = SetUpText.of(scenario.name(), List.of(scenario), seeds);
        return new Plan(scenario.name(), setUp, List.of(Cell.of(0, Map.of(), scenario)), 0);
    }

    @Override
    public Optional<Frame> tableColumns(List<String> metrics) {
        return Optional.of(DiagnosisReport.columns(scenario, metrics));
    }

    @Override
    public Outcome run(RunLog log, EntryPoint entry) {
        polling = log.polling();
        progress = log.takeProgress();
        recorder = entry.recorder();
        long startNanos = System.nanoTime();
        SweepCpuMeter cpu = new SweepCpuMeter();
        SweepResult result = entry.expendable(this::search);
        double wallSeconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
        double cpuSeconds = cpu.totalSeconds();

        hasOriginalFailed = runs.stream()
                .anyMatch(run -> run.cell().index() == 0 && !run.result().held());
        boolean hasFailed =
                hasOriginalFailed || runs.stream().map(SweepRun::result).anyMatch(RunChecks::violatesSafety);
        Duration length = result.plan().cells().get(0).scenario().duration();
        runs.forEach(run -> add(run, length, log));
        DiagnosisReport report = new DiagnosisReport(diagnosis(), result.cells(), values, log);
        Outcome outcome = report.outcome(
                        entry::hint,
                        SweepLines.costFacts(
                                "diagnose",
                                result,
                                runs.size() - result.runs(),
                                phase.workers(),
                                wallSeconds,
                                cpuSeconds))
                .fields(fields(length, wallSeconds, cpuSeconds));
        if (!isComplete()) {
            outcome.interrupted("interrupted: " + NumberFormats.countedOf(runs.size(), plannedRuns, "run"));
        }
        if (!length.equals(scenario.duration())) {
            List<String> remark = List.of("short runs of " + DurationText.format(length)
                    + (isComplete()
                            ? "; runs of " + DurationText.format(scenario.duration())
                                    + " gave the evidence and confirmed the result"
                            : ", not confirmed"));
            outcome.tableNotes(remark).summary().answer(remark);
        }
        if (!hasOriginalFailed && failedRuns() > 0) {
            outcome.toleratingFailures(!hasFailed)
                    .reservation("a check failed only with remedies, which are therefore infeasible");
        }
        return outcome.toleratingUnserved().fingerprint(result.fingerprint());
    }

    /** Sets the diagnosis, and returns the comparison from which it derives. */
    private SweepResult search() {
        if (!begin(phase, 0).run(this::count).isComplete()) {
            throw new CancellationException("diagnose was interrupted");
        }
        List<SweepRun> observed = List.copyOf(runs);
        BottleneckAnalysis analysis = BottleneckAnalysis.of(scenario, seeds, goal, observed);
        List<SweepRun> confirmations = new ArrayList<>();
        SweepExecution shortened = analysis.prepareShort(workers).orElse(null);
        if (shortened != null && analysis.confirms(observed, early(shortened, IntStream.range(0, seeds.count())))) {
            SweepResult result = compare(analysis, shortened, seeds.count());
            if (!result.isComplete()) {
                return result;
            }
            List<SweepRun> shortRuns = List.copyOf(runs.subList(observed.size(), runs.size()));
            IntStream named = shortRuns.stream().filter(this::needsConfirmation).mapToInt(SweepRun::index);
            confirmations.addAll(early(analysis.prepare(workers), named));
            if (!isComplete()
                    || (diagnosis().isConclusive()
                            && shortRuns.stream().allMatch(run -> run.result().status() != CheckStatus.UNDECIDED)
                            && confirmations.stream()
                                    .allMatch(run ->
                                            analysis.confirms(List.of(run), List.of(shortRuns.get(run.index())))))) {
                return result;
            }
        }
        return compare(
                analysis, analysis.prepare(workers).reusing(confirmations), observed.size() + confirmations.size());
    }

    /** Returns whether this is the first run of a remedy that the conclusion names. */
    private boolean needsConfirmation(SweepRun run) {
        return run.result().seed() == seeds.at(0)
                && Stream.of(
                                diagnosis().limit(),
                                diagnosis().advice(),
                                diagnosis().whatIf())
                        .flatMap(Optional::stream)
                        .anyMatch(tried -> run.cell()
                                .parameters()
                                .containsValue(tried.proposal().text()));
    }

    private SweepResult compare(BottleneckAnalysis analysis, SweepExecution execution, int reusedRuns) {
        values = new RunValues();
        SweepResult result = begin(execution, runs.size() + execution.plan().runs() - reusedRuns)
                .run(run -> {
                    count(run);
                    analysis.completed(run);
                    values.add(
                            run.cell(),
                            run.result(),
                            RunValues.verdict(run.result().verdict()));
                });
        diagnosis = analysis.diagnosis();
        return result;
    }

    private List<SweepRun> early(SweepExecution execution, IntStream indexes) {
        List<Integer> chosen = indexes.boxed().toList();
        int before = runs.size();
        begin(execution, before + chosen.size()).early(chosen, this::count);
        return List.copyOf(runs.subList(before, runs.size()));
    }

    private SweepExecution begin(SweepExecution execution, int planned) {
        plannedRuns = planned;
        phase = execution.following(polling);
        execution.requireHeap();
        if (isStopped) {
            execution.stop();
        }
        return execution;
    }

    private void count(SweepRun run) {
        if (counted.add(run)) {
            runs.add(run);
            recorder.completed(run);
            events += run.result().events();
            progress.reached(runs.size(), plannedRuns, events);
        }
    }

    private boolean isComplete() {
        return runs.size() == plannedRuns;
    }

    private long failedRuns() {
        return runs.stream().filter(run -> !run.result().held()).count();
    }

    /** The search has rejected every remedy that did not help, and runs that are shorter than those it compared. */
    private void add(SweepRun run, Duration length, RunLog log) {
        SweepSink sink = log.within(run.cell(), "cell-" + run.cell().index(), SweepSink.NONE);
        String arm = run.cell().parameters().get(ArmGrid.ARM);
        boolean hasHelped = diagnosis().tried().stream()
                .anyMatch(tried -> tried.effect() == Effect.HELPED
                        && tried.proposal().text().equals(arm));
        if ((run.cell().index() == 0 || hasHelped)
                && run.cell().scenario().duration().compareTo(length) >= 0) {
            sink.completed(run);
        } else {
            sink.rejected(run);
        }
    }

    private Map<String, Object> fields(Duration length, double wallSeconds, double cpuSeconds) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("runs", runs.size());
        json.put("runSeconds", length.toMillis() / 1e3);
        json.put("complete", isComplete());
        json.put("wallSeconds", wallSeconds);
        json.put(
                "cpuSeconds",
                runs.stream().mapToDouble(run -> run.result().cpuSeconds()).sum());
        json.put("totalCpuSeconds", cpuSeconds);
        return json;
    }

    @Override
    public void stop() {
        isStopped = true;
        phase.stop();
    }

    /** Returns the result of the finished task. */
    public Diagnosis diagnosis() {
        return Objects.requireNonNull(diagnosis);
    }

    /** Returns whether a check failed in the unchanged scenario. */
    public boolean hasOriginalFailed() {
        return hasOriginalFailed;
    }
}
