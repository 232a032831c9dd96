package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * A thousand five-server Raft groups at 5,000 operations per second in total. One leader crashes, and then all links
 * lose packets for two seconds.
 *
 * <p>What to expect: the crash affects only its own group, and the loss raises the tail latency of all.
 */
public final class RaftLargeGroups implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-large-groups";
    }

    @Override
    public String description() {
        return "5,000 Raft servers in 1,000 groups, with a leader crash and loss";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .nodes(5_000)
                .clients(1_000)
                .groups(1_000)
                .workload(Workloads.openLoop(5_000).startingAt(Duration.ofSeconds(3)))
                .fault(Faults.at(Duration.ofSeconds(5)).leader(0).crash().lasting(Duration.ofSeconds(3)))
                .fault(Faults.at(Duration.ofSeconds(9)).loss(0.01).lasting(Duration.ofSeconds(2)))
                .duration(Duration.ofSeconds(15))
                .build();
    }
}
