package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * PBFT with 250 replicas at 5 operations per second. The primary crashes.
 *
 * <p>What to expect: one view change, after which the waiting requests are served. Each batch takes 125,000 messages.
 */
public final class PbftLarge implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-large";
    }

    @Override
    public String description() {
        return "PBFT with 250 replicas under load, through a view change";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(250)
                .workload(Workloads.openLoop(5))
                .fault(Faults.at(Duration.ofSeconds(5)).leader().crash())
                .duration(Duration.ofSeconds(15))
                .build();
    }
}
