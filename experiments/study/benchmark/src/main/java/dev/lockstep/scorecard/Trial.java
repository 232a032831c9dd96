package dev.lockstep.scorecard;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.SweepRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The runs of one protocol in one experiment with one seed, and the values that they yield. Used by one thread at a time. */
final class Trial {

    static final String NO_EFFECT = "fault had no effect";

    final Contender contender;
    final long seed;
    final List<SweepRun> runs = new ArrayList<>();

    /** The runs that a search has discarded, and that yield no value. */
    final Set<SweepRun> rejected = Sets.newIdentityHashSet();

    final Map<Criterion, Measured> values = new LinkedHashMap<>();
    /** The reason for each criterion that has no value. */
    final Map<Criterion, Absence> absent = new LinkedHashMap<>();

    final List<CapacityExperiment.Step> curve = new ArrayList<>();
    final List<String> notes = new ArrayList<>();

    /** The notes that qualify a value. */
    final SetMultimap<Criterion, String> caveats = LinkedHashMultimap.create();

    LatencyHistogram staleness = LatencyHistogram.empty();
    /** Whether the runs count towards the verdict. They do not if the protocol guarantees nothing under their fault. */
    boolean isChecked = true;

    /** The violation of a run on real threads, which has no capsule. */
    @Nullable
    Violation realViolation;

    /** Receives the number of events that the runs have simulated since its last call. */
    LongConsumer onEvents = events -> {};

    /** The index among the {@link LeaderPlacements}. */
    private final long placement;

    Trial(Contender contender, long seed) {
        this(contender, seed, seed);
    }

    private Trial(Contender contender, long seed, long placement) {
        this.placement = placement;
        this.contender = contender;
        this.seed = seed;
    }

    /** Returns a scenario builder for this protocol, named after the experiment. */
    ScenarioEditor scenario(String experiment) {
        return contender.scenario().edit().name(contender.name() + "-" + experiment);
    }

    /** Repeats an experiment for each placement of a cluster. A criterion gets their mean, unless one of them lacks it. */
    void averageOverPlacements(Scenario cluster, Consumer<Trial> experiment) {
        int count = LeaderPlacements.count(cluster);
        for (int index = 0; index < count; index++) {
            Trial part = new Trial(contender, seed, index);
            part.onEvents = onEvents;
            experiment.accept(part);
            part.values.forEach((criterion, value) ->
                    values.merge(criterion, value.dividedBy(count), (sum, next) -> sum.combine(next, Double::sum)));
            part.absent.forEach((criterion, reason) -> absent.merge(criterion, reason, Absence::or));
            runs.addAll(part.runs);
            caveats.putAll(part.caveats);
            staleness = staleness.plus(part.staleness);
        }
        values.keySet().removeAll(absent.keySet());
    }

    Run prepare(Scenario scenario, Observer... observers) {
        return Runner.prepare(LeaderPlacements.at(placement, scenario), seed, List.of(observers));
    }

    RunResult run(Scenario scenario, Observer... observers) {
        return run(prepare(scenario, observers));
    }

    RunResult run(Run run) {
        return runUntil(run, () -> false);
    }

    /** Executes a run, and stops it once the condition holds. */
    RunResult runUntil(Run run, BooleanSupplier isDone) {
        Scenario scenario = run.scenario();
        ProgressListener cancelling = ProgressListener.cancellingWhen(Thread.currentThread()::isInterrupted);
        ProgressListener stopping = run.stoppingWhen(isDone);
        AtomicLong counted = new AtomicLong();
        ProgressListener counting = ProgressListener.atEveryPosition(
                (nowNanos, endNanos, events) -> onEvents.accept(events - counted.getAndSet(events)));
        RunResult result = run.execute(ProgressListener.both(counting, ProgressListener.polling(() -> {
            cancelling.poll();
            stopping.poll();
        })));
        Cell cell = Cell.of(0, Map.of("name", scenario.name()), scenario);
        Capsule capsule = result.held() ? null : Capsule.of(run, result);
        runs.add(new SweepRun(0, cell, result, run.resolvedFaults(), capsule, 0));
        return result;
    }

    void put(Criterion criterion, @Nullable Number value, String whyAbsent) {
        put(criterion, value, Absence.of(whyAbsent));
    }

    void put(Criterion criterion, @Nullable Number value, Absence whyAbsent) {
        if (value == null) {
            absent.put(criterion, whyAbsent);
        } else {
            values.put(criterion, Measured.of(value));
        }
    }

    SweepRun lastRun() {
        return runs.getLast();
    }

    /** Records that the value of a criterion, if it has one, varies over the seeds as a metric of a run does. */
    void observe(Criterion criterion, SweepRun run, String metric) {
        values.computeIfPresent(criterion, (same, value) -> value.withRisksOf(run, metric));
    }

    void caveat(List<Criterion> criteria, String note) {
        criteria.forEach(criterion -> caveats.put(criterion, note));
    }

    void omit(List<Criterion> criteria, String reason) {
        omit(criteria, Absence.of(reason));
    }

    void omit(List<Criterion> criteria, Absence reason) {
        criteria.forEach(criterion -> absent.put(criterion, reason));
    }
}
