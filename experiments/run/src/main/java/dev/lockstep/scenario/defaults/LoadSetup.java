package dev.lockstep.scenario.defaults;

import dev.lockstep.data.UnsetFields;
import dev.lockstep.scenario.faults.ClusterSetup;
import dev.lockstep.workload.Workload;
import java.time.Duration;

/** The part of a scenario on which its default load depends, and whether it has that load. */
public interface LoadSetup extends ClusterSetup {

    Workload workload();

    Duration duration();

    /** Returns the fields and the parts of the workload that the user has not set. */
    UnsetFields unset();
}
