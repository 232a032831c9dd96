package dev.lockstep.scorecard;

import dev.lockstep.realtime.HeapUse;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.notes.RunNote;
import dev.lockstep.scenario.real.Instruments;
import dev.lockstep.scenario.real.MissingPayloads;
import dev.lockstep.scenario.real.ResourceValues;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Measures the JVM resources of a protocol on real threads, at the environment's load. Nothing else may run meanwhile. */
final class RealExperiment {

    static final List<Criterion> CRITERIA = List.of(Criterion.JVM_CPU, Criterion.JVM_ALLOCATION, Criterion.JVM_HEAP);

    private static final Duration CHECKED = Duration.ofSeconds(1);
    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration MEASURED = Duration.ofSeconds(3);

    private RealExperiment() {}

    /**
     * Checks one run and measures another, because checks record every event, which costs more than some protocols do.
     *
     * @return the first run, unless the protocol has processes
     */
    static Optional<RealResult> run(ScorecardPlan plan, Trial trial) {
        if (trial.contender.capabilities().hasProcesses()) {
            trial.omit(CRITERIA, "n/a: use lockstep real");
            return Optional.empty();
        }
        Duration start = plan.schedule().unit();
        ScenarioEditor loaded = trial.scenario("real").workload(plan.load().startingAt(start));
        RealResult checked = prepare(loaded.duration(start.plus(CHECKED)).build(), trial, start)
                .executeQuietly(ProgressListener.NONE);
        if (checked.held()) {
            Duration measureFrom = start.plus(WARM_UP);
            measure(
                    loaded.duration(measureFrom.plus(MEASURED))
                            .checks(Checks.none())
                            .build(),
                    trial,
                    measureFrom);
        } else {
            trial.omit(CRITERIA, Absence.CHECK_FAILED);
            trial.realViolation = checked.violations().get(0);
        }
        return Optional.of(checked);
    }

    private static RealRun prepare(Scenario scenario, Trial trial, Duration measureFrom) {
        return new RealRun(
                scenario,
                trial.seed,
                Machinery.inMemory(Threads.perReplica()),
                measureFrom,
                new Instruments(false, null));
    }

    private static void measure(Scenario scenario, Trial trial, Duration measureFrom) {
        // the garbage of earlier runs would be collected during this one
        HeapUse.collected();
        RealRun run = prepare(scenario, trial, measureFrom);
        RealResult result = run.executeQuietly(ProgressListener.NONE);
        if (!result.violations().isEmpty()) {
            trial.omit(CRITERIA, Absence.CHECK_FAILED);
            trial.realViolation = result.violations().get(0);
        } else if (result.resources() == null || result.operations().succeeded() == 0) {
            trial.omit(CRITERIA, Absence.NO_SUCCESS);
        } else {
            Map<String, Double> values = ResourceValues.of(result);
            trial.put(Criterion.JVM_CPU, values.get(ResourceValues.REPLICAS_CPU), "not measured");
            trial.put(Criterion.JVM_ALLOCATION, values.get(ResourceValues.REPLICAS_ALLOCATED), "not measured");
            trial.put(Criterion.JVM_HEAP, values.get(ResourceValues.HEAP_PER_REPLICA), "not measured");
            if (!MissingPayloads.hasPayloads(result.measures())) {
                trial.caveat(CRITERIA, run.payloadWarning().orElse("the JVM metrics omit the bytes of values"));
            }
            if (result.caveats().stream().anyMatch(note -> note.kind() == RunNote.Kind.OMITTED_WORKERS)) {
                trial.caveat(
                        CRITERIA, "the JVM metrics are of one thread per replica, despite replication.workerThreads");
            }
            result.caveats().stream()
                    .filter(note -> note.kind().isOfTimings())
                    .forEach(note -> trial.caveat(CRITERIA, note.subject() + " during the runs on real threads"));
        }
    }
}
