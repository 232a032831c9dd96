package dev.lockstep.scenario.faults;

import dev.lockstep.fault.FaultPlan;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.FaultAssumptions;
import dev.lockstep.scenario.Machines;
import org.jspecify.annotations.Nullable;

/**
 * The part of a scenario that its faults and locations refer to. A scenario expands and validates those while it is created, so the code
 * that does it sees only this view, and does not depend on how scenarios are built.
 */
public interface ClusterSetup {

    String protocol();

    Record options();

    /** Returns the options that the protocol receives, in which each timeout that is {@code auto} has its value. */
    Record derivedOptions();

    int nodes();

    int clients();

    int groups();

    NetworkConfig network();

    @Nullable
    Machines machines();

    Cluster cluster();

    Deployment<?> deployment();

    /** Returns the label of a node, which is its region if the topology has regions. */
    String groupOf(int node);

    /** Returns the faults at fixed times, in which a count or a fraction of nodes is still to be chosen. */
    FaultPlan faults();

    /** Returns the {@link #faults} for an analysis that has no seed. Each count or fraction has one possible choice of nodes. */
    FaultPlan listedFaults();

    @Nullable
    FaultAssumptions faultModel();
}
