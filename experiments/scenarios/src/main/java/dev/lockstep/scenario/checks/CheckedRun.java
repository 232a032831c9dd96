package dev.lockstep.scenario.checks;

import dev.lockstep.check.Undecided;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.StreamedLinearizability;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.RunPlan;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/** The parts of a run that its checks depend on. The engine implements this interface. */
public interface CheckedRun {

    Scenario scenario();

    long seed();

    /** Returns the nodes of the run, with the preloaded records. */
    Cluster cluster();

    RunPlan plan();

    HealingTimes healing();

    /** Returns where checks report what only a longer run can settle. */
    Suspicions suspicions();

    /** Returns the planned faults, and those that triggers have injected so far. */
    FaultPlan allFaults();

    ModeledNetwork network();

    /** Returns whether a step test drives the run, and can add faults and operations that the plan does not list. */
    boolean isStepped();

    /** Returns the single-pass linearizability check, if the run uses one. */
    Optional<StreamedLinearizability> streamedCheck();

    /** Returns the number of measured operations that have succeeded so far. */
    long succeededOperations();

    /** Returns the parts of an upgrade that have not happened so far. */
    List<Undecided> unappliedOverrides();

    /** Builds the same run again with its checks disabled. The caller must close the simulation. */
    Rerun rerunUnchecked();

    /** A simulation that has not started yet, and its network. */
    record Rerun(Simulation simulation, ModeledNetwork network) {}
}
