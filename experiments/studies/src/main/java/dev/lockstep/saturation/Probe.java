package dev.lockstep.saturation;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationText;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.WindowResult;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One run of a saturation search.
 *
 * @param run the completed run
 * @param rate the offered load
 * @param violated the bounds that the run violated
 */
record Probe(SweepRun run, double rate, List<String> violated) {

    /** The scenario field that the search varies. */
    static final String RATE = "workload.openLoop.rate";

    /** The condition that applies in addition to the bounds of the plan. */
    static final String KEEPS_UP = "throughput near the offered load";

    /** The time for the clients to settle, and for the shortest window. */
    private static final Duration AFTER_STARTUP = Duration.ofSeconds(2);

    /** Runs the scenario at the given offered load. */
    static Probe of(SaturationPlan plan, double rate, long seed, ProgressListener progress) {
        Scenario scenario = plan.at(rate);
        Run run = Runner.prepare(scenario, seed);
        Thresholds bounds = boundsOf(plan);
        bounds.prepare(run);
        RunResult result = run.execute(progress);
        Cell cell = Cell.of(0, Map.of(RATE, BigDecimal.valueOf(rate).toPlainString()), scenario);
        Capsule capsule = result.held() ? null : Capsule.of(run, result);
        return new Probe(
                new SweepRun(0, cell, result, run.resolvedFaults(), capsule, 0),
                rate,
                violated(bounds, scenario, result));
    }

    /** Returns the bounds that a run violated. */
    static List<String> violated(SaturationPlan plan, SweepRun run) {
        return violated(boundsOf(plan), run.cell().scenario(), run.result());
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

    /**
     * Returns whether the run met all bounds.
     *
     * @throws SaturationFailedException if a check failed, which indicates a correctness bug instead of overload
     */
    boolean passes() {
        if (run.capsule() != null) {
            throw new SaturationFailedException(rate, run.capsule());
        }
        return violated.isEmpty();
    }
}
