package dev.lockstep.scorecard;

import dev.lockstep.execution.CompilerDirectives;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.NoteCounts;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealTimeLock;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scorecard.ScorecardResult.Failure;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.sweep.SweepSink;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Consumer;

/** Runs the trials of a scorecard in parallel, and collects their values in a fixed order. */
public final class ScorecardExecution {

    private final ScorecardPlan plan;
    private final SweepSink sink;
    private final Map<Contender, ProtocolScores> columns = new LinkedHashMap<>();
    private final Map<String, Failure> failures = new LinkedHashMap<>();
    private final Set<String> notes;
    private final NoteCounts runNotes = new NoteCounts();
    private CheckSummary checks = CheckSummary.EMPTY;
    private long fingerprint;
    private long events;

    private ScorecardExecution(ScorecardPlan plan, SweepSink sink) {
        this.plan = plan;
        this.sink = sink;
        this.notes = new LinkedHashSet<>(plan.notes());
        plan.contenders().forEach(contender -> columns.put(contender, new ProtocolScores(contender)));
    }

    /**
     * Runs a scorecard.
     *
     * @param progress receives the number of finished trials
     * @param sink receives each simulated run, on the calling thread
     */
    public static ScorecardResult run(ScorecardPlan plan, int workers, ProgressListener progress, SweepSink sink) {
        return new ScorecardExecution(plan, sink).run(workers, progress);
    }

    private ScorecardResult run(int workers, ProgressListener progress) {
        if (plan.isReal()) {
            CompilerDirectives.ofJvm().disable();
        }
        List<Callable<Trial>> trials = trials();
        int total = trials.size() + (plan.isReal() ? columns.size() : 0);
        runInParallel(trials, workers, progress, total);
        int done = trials.size();
        for (Contender contender : plan.isReal() ? plan.contenders() : List.<Contender>of()) {
            Trial trial = new Trial(contender, plan.seeds().at(0));
            checks = checks.plus(RealTimeLock.exclusively(() -> {}, () -> RealExperiment.run(plan, trial)));
            add(trial);
            progress.reached(++done, total, events);
        }
        for (ProtocolScores column : columns.values()) {
            column.combine(Criterion.LOST_WRITES, plan.seeds(), Double::sum);
            column.combine(Criterion.CONVERGENCE, plan.seeds(), Double::max);
        }
        return new ScorecardResult(
                plan,
                List.copyOf(columns.values()),
                checks,
                List.copyOf(failures.values()),
                List.copyOf(notes),
                runNotes,
                HexFormat.of().toHexDigits(fingerprint));
    }

    private void runInParallel(List<Callable<Trial>> trials, int workers, ProgressListener progress, int total) {
        OrderedExecutor<Trial> pool = new OrderedExecutor<>("scorecard-worker", workers);
        try {
            Iterator<Callable<Trial>> next = trials.iterator();
            for (int done = 1; done <= trials.size(); done++) {
                while (next.hasNext() && pool.pending() < workers * OrderedExecutor.WINDOW_PER_WORKER) {
                    pool.submit(next.next());
                }
                add(pool.take());
                progress.reached(done, total, events);
            }
        } finally {
            pool.interruptAndWait();
        }
    }

    private List<Callable<Trial>> trials() {
        List<Callable<Trial>> trials = new ArrayList<>();
        addTrials(trials, trial -> SteadyExperiment.run(plan, trial));
        addTrials(trials, trial -> CapacityExperiment.run(plan, trial));
        for (int nodes : plan.sizes()) {
            addTrials(trials, trial -> CapacityExperiment.scale(plan, trial, nodes));
        }
        for (Disruption disruption : Disruption.values()) {
            addTrials(trials, trial -> FaultExperiment.run(plan, trial, disruption));
        }
        return trials;
    }

    private void addTrials(List<Callable<Trial>> trials, Consumer<Trial> experiment) {
        for (Contender contender : plan.contenders()) {
            for (int i = 0; i < plan.seeds().count(); i++) {
                long seed = plan.seeds().at(i);
                trials.add(() -> {
                    Trial trial = new Trial(contender, seed);
                    experiment.accept(trial);
                    return trial;
                });
            }
        }
    }

    private void add(Trial trial) {
        Objects.requireNonNull(columns.get(trial.contender)).add(trial);
        notes.addAll(trial.notes);
        for (SweepRun run : trial.runs) {
            RunResult result = run.result();
            sink.completed(run);
            runNotes.add(trial.contender.name(), trial.contender.scenario(), result);
            events += result.events();
            fingerprint = Mix.mix(fingerprint, ContentHash.hash(result.fingerprint()));
            if (trial.isChecked || !result.held()) {
                checks = checks.plus(result.checks());
            }
            if (run.capsule() != null) {
                failures.putIfAbsent(
                        result.scenario(),
                        new Failure(
                                trial.contender.scenario().protocol(),
                                result.scenario(),
                                trial.seed,
                                run.capsule().violation(),
                                run.capsule()));
            }
        }
        if (trial.realViolation != null) {
            String name = trial.contender.name() + " on real threads";
            failures.put(
                    name,
                    new Failure(trial.contender.scenario().protocol(), name, trial.seed, trial.realViolation, null));
        }
    }
}
