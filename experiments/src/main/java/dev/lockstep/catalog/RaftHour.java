package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * An hour of five Raft servers at 500 operations per second. The leader crashes after 20 minutes, and its successor
 * is isolated after 40.
 *
 * <p>What to expect: two short outages, the same latency at the end as at the start, and a heap that does not grow.
 */
public final class RaftHour implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-hour";
    }

    @Override
    public String description() {
        return "an hour of Raft at 500 operations per second, with leader faults";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .workload(Workloads.openLoop(500).startingAt(Duration.ofSeconds(5)))
                .fault(Faults.at(Duration.ofMinutes(20)).leader().crash().lasting(Duration.ofSeconds(30)))
                .fault(Faults.at(Duration.ofMinutes(40)).leader().isolate().lasting(Duration.ofSeconds(30)))
                .duration(Duration.ofHours(1))
                .build();
    }
}
