package dev.lockstep.scenario.engine;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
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

    /** Returns a clause for a safety violation that may follow from a restart which the scenario does not list, or nothing. */
    String restartAdvice() {
        boolean hasPermanentCrash = effectiveFaults.faults().stream()
                .anyMatch(
                        fault -> FaultType.of(fault).nodeState() == FaultType.NodeState.DOWN && fault.window() == null);
        return hasPermanentCrash
                ? "; it restarts the crashed nodes that are needed, unless faultModel.inMemory lists them"
                : "";
    }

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
