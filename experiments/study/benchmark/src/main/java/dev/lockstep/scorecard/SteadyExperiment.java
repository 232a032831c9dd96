package dev.lockstep.scorecard;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.linearizability.StaleReads;
import dev.lockstep.memory.StateSize;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.saturation.OfferedLoad;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.RunNotes;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Rate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/** Measures latency, cost and stale reads at the environment's load, without faults. */
final class SteadyExperiment {

    static final List<Criterion> COSTS = List.of(
            Criterion.LATENCY_P50,
            Criterion.LATENCY_P99,
            Criterion.CPU,
            Criterion.MESSAGES,
            Criterion.BYTES,
            Criterion.FSYNCS,
            Criterion.DISK_STATE,
            Criterion.MEMORY_STATE);
    static final List<Criterion> STALENESS =
            List.of(Criterion.STALE_READS, Criterion.STALENESS_P50, Criterion.STALENESS_P99);

    /** Below this fraction of the offered load, the protocol is overloaded. */
    private static final double SUSTAINED = 0.95;

    private SteadyExperiment() {}

    static void run(ScorecardPlan plan, Trial trial) {
        trial.averageOverPlacements(trial.contender.scenario(), placed -> measure(plan, placed));
    }

    private static void measure(ScorecardPlan plan, Trial trial) {
        Scenario cluster =
                trial.scenario("steady").checks(trial.contender.checks()).build();
        Duration length = plan.schedule().steadyLength();
        Scenario scenario = loaded(cluster, plan, length);
        StaleReads staleReads = new StaleReads(scenario.initialRecords());
        Run run = trial.prepare(scenario, staleReads);
        RunResult result = trial.run(run);
        SweepRun measured = trial.lastRun();
        boolean held = result.held();
        if (!held || result.operations().succeeded() == 0) {
            Absence reason = held ? Absence.NO_SUCCESS : Absence.CHECK_FAILED;
            trial.omit(COSTS, reason);
            trial.omit(STALENESS, reason);
            return;
        }
        Map<String, Number> metrics = new HashMap<>(MetricValues.of(result));
        if (trial.contender.capabilities().isStateVisible()) {
            memoryBytesPerNode(run).ifPresent(bytes -> metrics.put(Criterion.MEMORY_STATE.name(), bytes));
        }
        COSTS.forEach(criterion -> trial.put(criterion, metrics.get(criterion.name()), "not measured"));
        COSTS.forEach(criterion -> trial.observe(criterion, measured, criterion.name()));
        if (plan.ownRate(trial.contender) > plan.rate()) {
            measureStalenessAtOwnRate(plan, trial, scenario);
        } else {
            recordStaleness(trial, measured, staleReads);
        }
        long requests = Math.round(plan.rate() * length.toMillis() / 1e3);
        if (requests < RunNotes.REQUESTS_FOR_P99) {
            trial.caveat(
                    List.of(Criterion.LATENCY_P99),
                    "p99 is the slowest of about " + NumberFormats.counted(requests, "request") + " per run");
        }
        if (plan.rate() < plan.fullRate()) {
            trial.caveat(
                    List.of(Criterion.MESSAGES, Criterion.BYTES, Criterion.CPU),
                    "at the lowered load, background work such as heartbeats can dominate the costs per operation");
        }
        if (OfferedLoad.exceedsThroughput(scenario, result)
                || metrics.getOrDefault("succeededShare", 1).doubleValue() < SUSTAINED) {
            trial.caveat(
                    List.of(Criterion.LATENCY_P50, Criterion.LATENCY_P99),
                    trial.contender.name()
                            + " does not sustain the offered load, so its latency depends on the length of the run");
        }
    }

    private static void measureStalenessAtOwnRate(ScorecardPlan plan, Trial trial, Scenario steady) {
        OpenLoop load = ((OpenLoop) steady.workload()).withRate(Rate.steady(plan.ownRate(trial.contender)));
        Scenario scenario = steady.edit()
                .name(trial.contender.name() + "-staleness")
                .workload(load)
                .build();
        StaleReads staleReads = new StaleReads(scenario.initialRecords());
        if (trial.run(scenario, staleReads).held()) {
            recordStaleness(trial, trial.lastRun(), staleReads);
        } else {
            trial.omit(STALENESS, Absence.CHECK_FAILED);
        }
    }

    private static void recordStaleness(Trial trial, SweepRun run, StaleReads staleReads) {
        Map<String, Number> metrics = MetricValues.of(run.result());
        String whyNot = metrics.containsKey(StaleReads.SHARE) ? "no stale reads" : "n/a: no reads examined";
        for (Criterion criterion : STALENESS) {
            trial.put(criterion, metrics.get(criterion.name()), whyNot);
            trial.observe(criterion, run, criterion.name());
        }
        trial.staleness = staleReads.staleness();
    }

    private static OptionalDouble memoryBytesPerNode(Run run) {
        return IntStream.range(0, run.scenario().nodes())
                .mapToObj(node -> StateSize.of(run.simulation().node(node)))
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .average();
    }

    /** Measures latency and messages of another cluster under the same load, in a shorter run. */
    static void scale(ScorecardPlan plan, Trial trial, Scenario cluster) {
        Duration length = plan.schedule().unit();
        RunResult result = trial.run(loaded(cluster, plan, length));
        SweepRun measured = trial.lastRun();
        boolean held = result.held();
        Map<String, Number> metrics = held ? MetricValues.of(result) : Map.of();
        for (Criterion criterion : List.of(Criterion.LATENCY_P50, Criterion.MESSAGES)) {
            trial.put(
                    criterion.at(cluster.nodes()),
                    metrics.get(criterion.name()),
                    held ? Absence.NO_SUCCESS : Absence.CHECK_FAILED);
            trial.observe(criterion.at(cluster.nodes()), measured, criterion.name());
        }
    }

    private static Scenario loaded(Scenario cluster, ScorecardPlan plan, Duration length) {
        Schedule schedule = plan.schedule();
        Duration stop = schedule.loadStart().plus(length);
        return cluster.edit()
                .workload(plan.load().startingAt(schedule.loadStart()).until(stop))
                .duration(stop.plus(schedule.deadline()))
                .build();
    }
}
