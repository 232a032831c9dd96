package dev.lockstep.explore.guided;

import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.DiskStalls;
import dev.lockstep.explore.generate.FaultCatalog;
import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.generate.TriggerGenerator;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.host.TriggerPoint;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Samples the faults of the guided strategy without running a simulation. */
public final class GuidedFaults {

    private GuidedFaults() {}

    /** Returns faults that the strategy adds to a plan once it has seen a step of each kind. */
    public static List<Fault> sample(Scenario scenario, FaultPlan plan, long seed) {
        SortedMap<StepType, Integer> counts = new TreeMap<>(StepType.ORDER);
        for (TriggerPoint point : TriggerPoint.values()) {
            counts.put(new StepType(point, "Of" + point), 100);
        }
        FaultPhase phase =
                FaultPhase.of(scenario, FaultCatalog.Factory.WITHOUT_SOCKETS).orElseThrow();
        return new TriggerGenerator(phase, counts, new DiskStalls(phase.times(), plan))
                .from(new KeyedDraw(seed, "test", "triggers", 0), Duration.ZERO);
    }
}
