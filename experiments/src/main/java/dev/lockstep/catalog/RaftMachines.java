package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Machines;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * Four three-server Raft groups that share five machines. The machine of one group's leader crashes, and later another
 * machine is isolated. It is small enough for {@code lockstep explore}.
 *
 * <p>What to expect: each fault interrupts only the groups whose leader was on its machine, for one election.
 */
public final class RaftMachines implements CatalogEntry {

    private static final int GROUPS = 4;
    private static final int SERVERS = 3;
    private static final Duration OUTAGE = Duration.ofSeconds(5);

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-machines";
    }

    @Override
    public String description() {
        return "Four Raft groups on five shared machines, two of which fail in turn";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .nodes(GROUPS * SERVERS)
                .clients(GROUPS)
                .groups(GROUPS)
                .machines(new Machines(5, 2))
                .workload(Workloads.openLoop(400).startingAt(Duration.ofSeconds(2)))
                .faults(FaultPlan.of(
                        Faults.at(Duration.ofSeconds(5))
                                .leader(2)
                                .machine()
                                .crash()
                                .lasting(OUTAGE),
                        Faults.at(Duration.ofSeconds(15)).machine(0).isolate().lasting(OUTAGE)))
                .duration(Duration.ofSeconds(25))
                .build();
    }
}
