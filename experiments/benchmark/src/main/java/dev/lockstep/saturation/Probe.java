package dev.lockstep.saturation;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.ErrorBudget;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
import dev.lockstep.scenario.engine.SimulatedRun;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.threshold.Thresholds;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run of a saturation search.
 *
 * @param run the run, which has ended
 * @param rate the offered load
 * @param violated the bounds that the run violated
 * @param isPartial whether the run was stopped or lacks metrics
 */
record Probe(SweepRun run, double rate, List<String> violated, boolean isPartial) {

    /** The scenario field that the search varies. */
    static final String RATE = "workload.openLoop.rate";

    /** The condition that applies in addition to the bounds of the plan. */
    static final String KEEPS_UP = "throughput near the offered load";

    /** The time for the clients to settle, and for the shortest window. */
    private static final Duration AFTER_STARTUP = Duration.ofSeconds(2);

    /** The metrics that derive from the requests alone. */
    private static final String OF_REQUESTS =
            "(steadyL|l)atency(Mean|Max|P\\d+)Millis|(succeeded|failed)Share|operationsPerSecond";

    /** Runs the scenario at the given offered load, to its end and with all metrics. */
    static Probe complete(SaturationPlan plan, double rate, long seed, ProgressListener progress) {
        return execute(Runner.prepare(plan.at(rate), seed), boundsOf(plan), rate, true, progress);
    }

    /** Runs the scenario with only the measures that the bounds need, until it ends or has lost a bound. */
    static Probe partial(SaturationPlan plan, double rate, long seed, ProgressListener progress) {
        Scenario scenario = plan.at(rate);
        Thresholds bounds = boundsOf(plan);
        boolean isDetailed = !bounds.metrics().stream().allMatch(metric -> metric.matches(OF_REQUESTS));
        boolean mayDetectWarmUp =
                scenario.window() == null && !scenario.workload().awaitsCluster();
        // a controller may raise the load
        List<ErrorBudget> budgets = scenario.controllers() != null
                ? List.of()
                : bounds.budgets(OfferedLoad.maxArrivals(scenario, rate), mayDetectWarmUp);
        AtomicBoolean isLost = new AtomicBoolean();
        Run run = new Run(SimulatedRun.ofProbe(
                scenario,
                seed,
                isDetailed,
                source -> budgets.forEach(budget -> budget.watch(source, () -> isLost.set(true)))));
        // Unlike polls, the reports of a run on one thread come at the same points on every machine.
        ProgressListener stopping = run.threads(1).stoppingWhen(isLost::get)::reached;
        Probe probe = execute(run, bounds, rate, isDetailed, ProgressListener.both(progress, stopping));
        // a capsule replays a run that nothing stops
        return isLost.get() && probe.run.capsule() != null ? complete(plan, rate, seed, progress) : probe;
    }

    private static Probe execute(
            Run run, Thresholds bounds, double rate, boolean isDetailed, ProgressListener progress) {
        Scenario scenario = run.scenario();
        bounds.prepare(run);
        RunResult result = run.execute(progress);
        Cell cell = Cell.of(0, Map.of(RATE, BigDecimal.valueOf(rate).toPlainString()), scenario);
        Capsule capsule = result.held() ? null : Capsule.of(run, result);
        SweepRun ended = new SweepRun(0, cell, result, run.resolvedFaults(), capsule, 0);
        return new Probe(ended, rate, violated(bounds, scenario, result), !isDetailed || ended.isStopped());
    }

    private static Thresholds boundsOf(SaturationPlan plan) {
        return Thresholds.parse(plan.bounds(), MetricRegistry.of(plan.scenario()));
    }

    private static List<String> violated(Thresholds bounds, Scenario scenario, RunResult result) {
        bounds.addSimulated(scenario, result, Map.of(), "");
        List<String> violated = new ArrayList<>(bounds.crossed());
        if (OfferedLoad.exceedsThroughput(scenario, result)) {
            violated.add(KEEPS_UP);
        }
        return violated;
    }

    /** Throws an {@link InvalidInputException} if the load ended too early to have a measurement window. */
    void requireWindow() {
        WindowResult window = run.result().window();
        if (run.capsule() != null || (window != null && !window.wholeRun())) {
            return;
        }
        Scenario scenario = run.cell().scenario();
        Duration needed = neededLength(scenario, window);
        Map<String, Duration> ends = new LinkedHashMap<>();
        ends.put("duration", scenario.duration());
        Optional.ofNullable(scenario.workload().stop()).ifPresent(stop -> ends.put("workload.openLoop.stop", stop));
        Optional.ofNullable(scenario.window())
                .map(own -> own.until())
                .ifPresent(until -> ends.put("window.until", until));
        String tooEarly = ends.entrySet().stream()
                .filter(end -> end.getValue().compareTo(needed) < 0)
                .map(end -> end.getKey() + "=" + DurationText.format(end.getValue()))
                .collect(Collectors.joining(" and "));
        if (!tooEarly.isEmpty()) {
            throw new InvalidInputException(tooEarly + " must be at least " + DurationText.format(needed)
                    + ": with seed " + run.result().seed()
                    + ", the load ends before a request can be measured after the start-up");
        }
    }

    /** A start-up that did not end is allowed two of the protocol's longest timeouts. */
    private static Duration neededLength(Scenario scenario, @Nullable WindowResult window) {
        Double seconds = window == null ? null : window.neededSeconds();
        if (seconds != null) {
            return Duration.ofSeconds(seconds.longValue());
        }
        if (window != null && window.requests().operations().succeeded() > 0) {
            return Duration.ZERO;
        }
        Duration timeout = scenario.deployment().timeouts().stream().reduce(Duration.ZERO, Comparators::max);
        return Comparators.max(scenario.workload().start(), timeout.multipliedBy(2))
                .plus(AFTER_STARTUP);
    }

    /** Throws a {@link SaturationFailedException} if a check failed, which indicates a correctness bug instead of overload. */
    void requireNoFailure() {
        if (run.capsule() != null) {
            throw new SaturationFailedException(rate, run.capsule());
        }
    }

    /** Returns whether the run met all bounds. */
    boolean passes() {
        return violated.isEmpty() && !run.isStopped();
    }
}
