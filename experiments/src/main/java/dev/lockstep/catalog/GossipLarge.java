package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * The gossip store with 5,000 replicas at 30 operations per second for 20 seconds. The replica of one client crashes
 * and returns five seconds later.
 *
 * <p>What to expect: that client fails over, and all replicas are equal at the end.
 */
public final class GossipLarge implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "gossip-large";
    }

    @Override
    public String description() {
        return "the gossip store with 5,000 replicas under load, with a crash";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "gossip")
                .nodes(5_000)
                .workload(Workloads.openLoop(30).until(Duration.ofSeconds(21)))
                .fault(Faults.at(Duration.ofSeconds(10)).node(0).crash().lasting(Duration.ofSeconds(5)))
                .duration(Duration.ofSeconds(40))
                .build();
    }
}
