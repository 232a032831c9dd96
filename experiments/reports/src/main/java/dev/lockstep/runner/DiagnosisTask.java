package dev.lockstep.runner;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.bottleneck.BottleneckAnalysis;
import dev.lockstep.bottleneck.Diagnosis;
import dev.lockstep.bottleneck.Effect;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.report.DiagnosisReport;
import dev.lockstep.report.Outcome;
import dev.lockstep.report.SetUpText;
import dev.lockstep.report.SweepLines;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.RunChecks;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import dev.lockstep.tuning.Goal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Observes a scenario, and then compares it with a remedy for each possible bottleneck. */
public final class DiagnosisTask implements StudyTask {

    private final Scenario scenario;
    private final Seeds seeds;
    private final @Nullable Goal goal;
    private final int workers;
    private volatile SweepExecution phase;
    private volatile boolean isStopped;
    private long finishedRuns;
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
    public Outcome run(RunLog log, EntryPoint entry) {
        ProgressListener polling = log.polling();
        ProgressListener progress = log.takeProgress();
        phase.following(polling);
        List<SweepRun> observed = new ArrayList<>();
        if (!runPhase(observed::add, 0, progress, entry).isComplete()) {
            throw new CancellationException("diagnose was interrupted");
        }
        BottleneckAnalysis analysis = BottleneckAnalysis.of(scenario, seeds, goal, observed);
        phase = analysis.prepare(workers).following(polling);
        List<SweepRun> runs = new ArrayList<>();
        SweepSink sink = run -> {
            entry.recorder().completed(run);
            analysis.completed(run);
            runs.add(run);
        };
        long startNanos = System.nanoTime();
        SweepResult result = runPhase(sink, finishedRuns + phase.plan().runs(), progress, entry);
        double wallSeconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;

        diagnosis = analysis.diagnosis();
        hasOriginalFailed = runs.stream()
                .anyMatch(run -> run.cell().index() == 0 && !run.result().held());
        boolean hasFailed =
                hasOriginalFailed || runs.stream().map(SweepRun::result).anyMatch(RunChecks::violatesSafety);
        runs.forEach(run -> add(run, log));
        Outcome outcome = new DiagnosisReport(diagnosis, result.cells(), log, entry::hint)
                .outcome(SweepLines.costFacts("diagnose", result, phase, wallSeconds))
                .fields(fields(result, runs, hasFailed, wallSeconds));
        if (!result.isComplete()) {
            outcome.interrupted("interrupted: "
                    + NumberFormats.countedOf(result.runs(), result.plan().runs(), "run"));
        }
        if (!hasOriginalFailed && !result.held()) {
            outcome.toleratingFailures(!hasFailed)
                    .undecided("a check failed only with remedies, which are therefore infeasible");
        }
        return outcome.fingerprint(result.fingerprint());
    }

    private SweepResult runPhase(SweepSink sink, long planned, ProgressListener progress, EntryPoint entry) {
        phase.requireHeap();
        if (isStopped) {
            phase.stop();
        }
        return entry.expendable(() -> phase.run(run -> {
            sink.completed(run);
            events += run.result().events();
            progress.reached(++finishedRuns, planned, events);
        }));
    }

    /** The search has rejected every remedy that did not help. */
    private void add(SweepRun run, RunLog log) {
        SweepSink sink = log.within(run.cell(), "cell-" + run.cell().index(), SweepSink.NONE);
        String arm = run.cell().parameters().get(ArmGrid.ARM);
        boolean hasHelped = diagnosis().tried().stream()
                .anyMatch(tried -> tried.effect() == Effect.HELPED
                        && tried.proposal().text().equals(arm));
        if (run.cell().index() == 0 || hasHelped) {
            sink.completed(run);
        } else {
            sink.rejected(run);
        }
    }

    /** Unless the diagnosis has failed, JSON counts the failed runs of remedies only in {@code infeasibleRuns}. */
    private Map<String, Object> fields(SweepResult result, List<SweepRun> runs, boolean hasFailed, double wallSeconds) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("runs", result.runs());
        json.put("complete", result.isComplete());
        json.put("failed", hasFailed ? result.failed() : 0);
        json.put(
                "infeasibleRuns",
                runs.stream()
                        .filter(run -> run.cell().index() > 0 && !run.result().held())
                        .count());
        json.put("wallSeconds", wallSeconds);
        json.put("cpuSeconds", result.cpuSeconds());
        json.put("totalCpuSeconds", phase.totalCpuSeconds());
        if (!hasFailed && !result.held()) {
            RunLog feasible = new RunLog(List.of());
            runs.stream().filter(run -> run.result().held()).forEach(run -> add(run, feasible));
            json.put("checks", feasible.checks());
        }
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
