package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * One Raft cluster of 1,001 servers at 100 operations per second. The leader crashes and returns five seconds later.
 *
 * <p>What to expect: an outage of one election. The leader spends most of its CPU time on its thousand followers.
 */
public final class RaftLarge implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-large";
    }

    @Override
    public String description() {
        return "one Raft cluster of 1,001 servers under load, with a leader crash";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .nodes(1_001)
                .workload(Workloads.openLoop(100).startingAt(Duration.ofSeconds(3)))
                .fault(Faults.at(Duration.ofSeconds(10)).leader().crash().lasting(Duration.ofSeconds(5)))
                .duration(Duration.ofSeconds(20))
                .build();
    }
}
