package dev.lockstep.saturation;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.measure.latency.ErrorBudget;
import dev.lockstep.measure.window.ErrorBudgetWatch;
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
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run of a saturation search.
 *
 * @param run the run, which has ended
 * @param rate the offered load
 * @param violated the bounds that the run violated
 * @param isPartial whether the run was stopped or lacks metrics
 * @param isPilot whether the run only determines the length of short runs
 */
record Probe(SweepRun run, double rate, List<String> violated, boolean isPartial, boolean isPilot) {

    /** How much of a run is simulated and measured. */
    enum Extent {
        /** To its end, with all metrics. */
        COMPLETE,
        /** With all metrics, until it ends or has lost a bound. */
        UNTIL_LOST,
        /** With only the measures that the bounds need, until it ends or has lost a bound. */
        PARTIAL
    }

    /** The scenario field that the search varies. */
    static final String RATE = "workload.openLoop.rate";

    /** The condition that applies in addition to the bounds of the plan. */
    static final String KEEPS_UP = "throughput near the offered load";

    /** The time for the clients to settle, and for the shortest window. */
    private static final Duration AFTER_STARTUP = Duration.ofSeconds(2);

    /** The metrics that derive from the requests alone. */
    private static final String OF_REQUESTS =
            "(steadyL|l)atency(Mean|Max|P\\d+)Millis|(succeeded|failed)Share|operationsPerSecond";

    /** Runs the scenario at the given offered load, on up to {@code threads} threads. */
    static Probe of(
            SaturationPlan plan,
            double rate,
            Duration length,
            long seed,
            Extent extent,
            int threads,
            ProgressListener progress) {
        Scenario scenario = plan.at(rate, length);
        Thresholds bounds = plan.thresholds();
        if (extent == Extent.COMPLETE) {
            return execute(Runner.prepare(scenario, seed).threads(threads), bounds, rate, true, progress);
        }
        boolean isDetailed = extent == Extent.UNTIL_LOST
                || !bounds.metrics().stream().allMatch(metric -> metric.matches(OF_REQUESTS));
        boolean mayDetectWarmUp =
                scenario.window() == null && !scenario.workload().awaitsCluster();
        // a controller may raise the load
        Map<String, ErrorBudget> budgets = scenario.controllers() != null
                ? Map.of()
                : bounds.budgets(OfferedLoad.maxArrivals(scenario, rate), mayDetectWarmUp);
        Set<String> lost = new ConcurrentSkipListSet<>();
        Run run = new Run(SimulatedRun.ofProbe(
                scenario.resolve(seed),
                isDetailed,
                source -> budgets.forEach(
                        (bound, budget) -> ErrorBudgetWatch.start(budget, source, () -> lost.add(bound)))));
        // Unlike polls, reports come at the same points on every machine and with any number of threads.
        ProgressListener stopping = run.threads(threads).stoppingWhen(() -> !lost.isEmpty())::reached;
        Probe probe = execute(run, bounds, rate, isDetailed, ProgressListener.both(progress, stopping));
        if (!lost.isEmpty() && probe.run.capsule() != null) {
            // a capsule replays a run that nothing stops
            return of(plan, rate, length, seed, Extent.COMPLETE, threads, progress);
        }
        // the metrics of a stopped run do not show which bounds the whole run violates
        return probe.run.isStopped() ? new Probe(probe.run, rate, List.copyOf(lost), true, false) : probe;
    }

    private static Probe execute(
            Run run, Thresholds bounds, double rate, boolean isDetailed, ProgressListener progress) {
        Scenario scenario = run.scenario();
        bounds.prepare(run, alert -> {});
        RunResult result = run.execute(progress);
        Cell cell = Cell.of(0, Map.of(RATE, BigDecimal.valueOf(rate).toPlainString()), scenario);
        Capsule capsule = result.held() ? null : Capsule.of(run, result);
        SweepRun ended = new SweepRun(0, cell, result, run.resolvedFaults(), capsule, 0);
        return new Probe(ended, rate, violated(bounds, scenario, result), !isDetailed || ended.isStopped(), false);
    }

    Probe asPilot() {
        return new Probe(run, rate, violated, isPartial, true);
    }

    Duration length() {
        return run.cell().scenario().duration();
    }

    boolean isShort(SaturationPlan plan) {
        return length().compareTo(plan.scenario().duration()) < 0;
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
