package dev.lockstep.cost;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.hosting.DelegatedCpu;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.statistics.MedianRatio;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the cost per event on the calling thread. Each round runs every scenario once, with the reference workload
 * before and after it. The initial rounds warm up the JVM and are discarded.
 */
final class CostMeter {

    private static final double EVENTS_PER_MILLION = 1e6;
    /** About 20 ms of work: well above the clock resolution, but shorter than typical changes in machine load. */
    private static final int STEPS = 300_000;

    private static final int WARM_UP_ROUNDS = 3;
    private static final int MEASURED_ROUNDS = 5;

    private final CalibrationLoad load = new CalibrationLoad();
    private final List<Scenario> scenarios;
    private final CostRequest request;
    /** The cost of each run so far, by scenario. */
    private final List<List<CaseCost>> costs = new ArrayList<>();

    private final List<Double> calibrations = new ArrayList<>();
    /** Prevents the JIT compiler from eliminating the reference workload. */
    private long unusedSum;

    CostMeter(List<Scenario> scenarios, CostRequest request) {
        this.scenarios = List.copyOf(scenarios);
        this.request = request;
        scenarios.forEach(scenario -> costs.add(new ArrayList<>()));
    }

    /** Measures for the requested time, and for at least a minimum number of rounds. */
    ProcessCosts measure() {
        rounds(WARM_UP_ROUNDS, request.warmUpSeconds());
        costs.forEach(List::clear);
        calibrations.clear();
        rounds(MEASURED_ROUNDS, request.measuredSeconds());
        return new ProcessCosts(
                MedianRatio.median(
                        calibrations.stream().mapToDouble(Double::doubleValue).toArray()),
                costs.stream().map(CostMeter::median).toList());
    }

    private void rounds(int min, double seconds) {
        double spent = 0;
        for (int round = 0; round < min || spent < seconds; round++) {
            double before = calibrate();
            for (int i = 0; i < scenarios.size(); i++) {
                RunResult result = Runner.prepare(scenarios.get(i), request.seed())
                        .threads(1)
                        .execute(ProgressListener.NONE);
                double after = calibrate();
                spent += result.cpuSeconds();
                costs.get(i).add(cost(scenarios.get(i), result, (before + after) / 2));
                before = after;
            }
        }
    }

    private static CaseCost cost(Scenario scenario, RunResult result, double calibrationNanos) {
        double perEvent = result.cpuSeconds() / result.events();
        return new CaseCost(
                scenario.name(),
                scenario.protocol(),
                perEvent * EVENTS_PER_MILLION,
                perEvent * NANOS_PER_SECOND / calibrationNanos);
    }

    /** Returns the CPU time of one reference workload step, in nanoseconds. */
    private double calibrate() {
        long start = DelegatedCpu.includingOwnNanos();
        unusedSum += load.run(STEPS);
        double nanos = (double) (DelegatedCpu.includingOwnNanos() - start) / STEPS;
        calibrations.add(nanos);
        return nanos;
    }

    private static CaseCost median(List<CaseCost> runs) {
        CaseCost any = runs.get(0);
        return new CaseCost(
                any.name(),
                any.protocol(),
                MedianRatio.median(runs.stream()
                        .mapToDouble(CaseCost::cpuSecondsPerMillionEvents)
                        .toArray()),
                MedianRatio.median(runs.stream().mapToDouble(CaseCost::relative).toArray()));
    }
}
