package dev.lockstep.scorecard;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.lockstep.execution.CompilerDirectives;
import dev.lockstep.execution.OrderedExecutor;
import dev.lockstep.node.ContentHash;
import dev.lockstep.random.Mix;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunLog.RunId;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.progress.RunCost;
import dev.lockstep.scenario.progress.WorkMeter;
import dev.lockstep.scenario.real.RealTimeLock;
import dev.lockstep.sweep.Cell;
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
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.ToDoubleBiFunction;

/** Runs the trials of a scorecard in parallel, and collects their values in a fixed order. */
public final class ScorecardExecution {

    /**
     * A scorecard causes overloads and outages in order to score them, and varies the leader's region itself. Its rows
     * have their own caveats on few requests.
     */
    private static final ImmutableSet<RunNote.Kind> INTENDED = Sets.immutableEnumSet(
            RunNote.Kind.WRITES_DOWN,
            RunNote.Kind.WRITES_STILL_DOWN,
            RunNote.Kind.UNSERVED,
            RunNote.Kind.OPEN_OUTAGE,
            RunNote.Kind.OVERLOAD,
            RunNote.Kind.FEW_REQUESTS,
            RunNote.Kind.FIXED_LEADER);

    private static final double EVENTS_PER_ROUND_TRIP = 2;

    private final ScorecardPlan plan;
    private final List<Cell> cells;
    private final RunLog log;
    private final SweepSink sink;
    private final Map<Contender, ProtocolScores> columns = new LinkedHashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final Set<String> notes;
    private long fingerprint;

    /** Prepares a scorecard. The log and the sink receive each simulated run, on the thread that calls {@link #run}. */
    public ScorecardExecution(ScorecardPlan plan, RunLog log, SweepSink sink) {
        this.plan = plan;
        this.cells = plan.cells();
        this.log = log;
        log.notes().omit(INTENDED);
        this.sink = sink;
        this.notes = new LinkedHashSet<>(plan.notes());
        plan.contenders().forEach(contender -> columns.put(contender, new ProtocolScores(contender)));
    }

    /**
     * Executes all runs.
     *
     * @throws CancellationException soon after {@code isStopped} becomes true
     */
    public ScorecardResult run(int workers, BooleanSupplier isStopped) {
        if (plan.isReal()) {
            CompilerDirectives.ofJvm().disable();
        }
        runInParallel(trials(), workers, isStopped);
        for (Contender contender : plan.isReal() ? plan.contenders() : List.<Contender>of()) {
            ProgressListener.cancellingWhen(isStopped).poll();
            runOnRealThreads(new Trial(contender, plan.seeds().at(0)));
        }
        for (ProtocolScores column : columns.values()) {
            column.combine(Criterion.LOST_WRITES, plan.seeds(), Double::sum);
            column.combine(Criterion.CONVERGENCE, plan.seeds(), Double::max);
        }
        return new ScorecardResult(
                plan,
                List.copyOf(columns.values()),
                List.copyOf(failures.values()),
                List.copyOf(notes),
                HexFormat.of().toHexDigits(fingerprint));
    }

    private void runInParallel(List<Callable<Trial>> trials, int workers, BooleanSupplier isStopped) {
        OrderedExecutor<Trial> pool = new OrderedExecutor<>("scorecard-worker", workers);
        try {
            Iterator<Callable<Trial>> next = trials.iterator();
            // a trial has at least one run, unless it does not apply
            long runs = trials.size();
            for (int done = 0; done < trials.size(); done++) {
                while (next.hasNext() && pool.pending() < workers * OrderedExecutor.WINDOW_PER_WORKER) {
                    pool.submit(next.next());
                }
                Trial trial = pool.takeUnless(isStopped);
                runs += trial.runs.size() - 1;
                log.expect(runs);
                add(trial);
            }
        } finally {
            pool.interruptAndWait();
        }
    }

    private List<Callable<Trial>> trials() {
        List<Callable<Trial>> trials = new ArrayList<>();
        Schedule schedule = plan.schedule();
        addTrials(
                trials,
                (column, seed) -> RunCost.of(column.scenario(), plan.ownRate(column), schedule.steadyLength()),
                trial -> SteadyExperiment.run(plan, trial));
        addTrials(
                trials,
                (column, seed) -> CapacityExperiment.cost(plan, column, seed),
                trial -> CapacityExperiment.run(plan, trial));
        for (int nodes : plan.measuredSizes()) {
            addTrials(
                    trials,
                    (column, seed) -> CapacityExperiment.scalingCost(plan, column, seed, nodes),
                    trial -> CapacityExperiment.scale(plan, trial, nodes));
        }
        for (Disruption disruption : Disruption.values()) {
            addTrials(
                    trials,
                    (column, seed) -> RunCost.of(column.scenario(), plan.faultRate(column), schedule.readBack()),
                    trial -> FaultExperiment.run(plan, trial, disruption));
        }
        return trials;
    }

    /** Adds a trial for each column and seed, and plans its work, in the unit of {@link RunCost}. */
    private void addTrials(
            List<Callable<Trial>> trials, ToDoubleBiFunction<Contender, Long> cost, Consumer<Trial> experiment) {
        for (Contender contender : plan.contenders()) {
            for (int i = 0; i < plan.seeds().count(); i++) {
                long seed = plan.seeds().at(i);
                double work = cost.applyAsDouble(contender, seed);
                log.work().plan(work);
                trials.add(() -> {
                    Trial trial = new Trial(contender, seed);
                    WorkMeter.Part part = log.work().begin(work);
                    trial.onEvents = events -> part.advance(events / EVENTS_PER_ROUND_TRIP);
                    experiment.accept(trial);
                    part.finish();
                    return trial;
                });
            }
        }
    }

    private void runOnRealThreads(Trial trial) {
        String name = trial.contender.name() + " on real threads";
        RunId run = new RunId(cell(trial, name), trial.seed);
        RealTimeLock.exclusively(() -> {}, () -> RealExperiment.run(plan, trial))
                .ifPresent(checked -> log.addChecks(
                        run, checked.verdict(), checked.checks(), checked.undecided(), trial.realViolation));
        if (trial.realViolation != null) {
            addFailure(name, trial.seed, trial.realViolation);
        }
        add(trial);
    }

    private void add(Trial trial) {
        Objects.requireNonNull(columns.get(trial.contender)).add(trial);
        notes.addAll(trial.notes);
        notes.addAll(trial.caveats.values());
        Cell column = column(trial);
        for (SweepRun run : trial.runs) {
            RunResult result = run.result();
            Cell cell = cell(trial, result.scenario());
            sink.completed(run);
            fingerprint = Mix.mix(fingerprint, ContentHash.hash(result.fingerprint()));
            if (trial.rejected.contains(run)) {
                log.addRejected(cell, run, "");
            } else if (trial.isChecked || !result.held()) {
                log.add(column, cell, run, "");
            } else {
                log.addUnchecked(column, result);
            }
            if (run.capsule() != null) {
                addFailure(result.scenario(), trial.seed, run.capsule().violation());
            }
        }
    }

    private void addFailure(String experiment, long seed, Violation violation) {
        failures.putIfAbsent(experiment, experiment + ", seed " + seed + ": " + violation.text());
    }

    private Cell column(Trial trial) {
        return cells.get(plan.contenders().indexOf(trial.contender));
    }

    /** Has the scenario of the column, so that the notes are on what the user chose. */
    private Cell cell(Trial trial, String experiment) {
        return RunLog.labelled(column(trial).index(), experiment, trial.contender.scenario());
    }
}
