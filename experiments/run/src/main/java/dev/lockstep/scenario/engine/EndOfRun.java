package dev.lockstep.scenario.engine;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.kernel.Checkpoint;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.scenario.results.ResultCollector;
import java.util.List;

/** What a simulated run had reached before its calm phase, which changes none of it. */
record EndOfRun(
        long nanos,
        long events,
        long fingerprint,
        List<Checkpoint> checkpoints,
        FaultPlan allFaults,
        FaultPlan effectiveFaults,
        FaultPlan unwrappedFaults,
        ResultCollector collector) {

    static EndOfRun of(SimulatedRun run, Simulation simulation, ResultCollector collector) {
        return new EndOfRun(
                simulation.nowNanos(),
                simulation.events(),
                simulation.fingerprint(),
                List.copyOf(simulation.checkpoints()),
                run.allFaults(),
                run.effectiveFaults(),
                run.unwrappedFaults(),
                collector);
    }
}
