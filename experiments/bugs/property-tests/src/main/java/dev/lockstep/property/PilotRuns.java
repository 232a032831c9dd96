package dev.lockstep.property;

import dev.lockstep.data.Comparators;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.guided.StepRecorder;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Discovers the messages, events and timers of a protocol, which triggers and message faults name. */
final class PilotRuns {

    private static final int RUNS = 6;
    private static final long EVENT_LIMIT = 20_000;

    private PilotRuns() {}

    /**
     * Runs the fault-injection phases of a few scenarios without checks, and returns the mean number of the replicas' steps
     * of each type. The seeds are fixed, so a property's seed still determines its tries.
     */
    static SortedMap<StepType, Integer> stepCounts(Function<Random, Scenario> scenarios) {
        SortedMap<StepType, Integer> counts = new TreeMap<>(StepType.ORDER);
        Random random = new Random(0);
        for (int seed = 0; seed < RUNS; seed++) {
            record(scenarios.apply(random), seed).forEach((type, count) -> counts.merge(type, count, Integer::sum));
        }
        counts.replaceAll((type, total) -> Math.max(1, total / RUNS));
        return counts;
    }

    private static SortedMap<StepType, Integer> record(Scenario scenario, long seed) {
        List<Fault> faults = new ArrayList<>(scenario.faults().faults());
        Duration end = faults.stream()
                .map(fault -> fault.at().plus(Objects.requireNonNullElse(fault.window(), Duration.ZERO)))
                .reduce(Duration.ZERO, Comparators::max)
                .plusSeconds(1);
        // the recorder counts until the first heal
        faults.add(new Fault.Heal(end));
        Scenario pilot = scenario.edit()
                .faults(new FaultPlan(faults))
                .duration(Comparators.max(scenario.duration(), end.plusSeconds(1)))
                .checks(scenario.checks().withoutAny())
                .eventLimit(EVENT_LIMIT)
                .build();
        StepRecorder recorder = new StepRecorder(pilot);
        try {
            Run run = Runner.prepare(pilot, seed);
            run.listen(recorder);
            run.findViolation(ProgressListener.NONE);
        } catch (RuntimeException | AssertionError reportedByTheTries) {
            // the steps before the failure still count
        }
        return recorder.steps().counts();
    }
}
