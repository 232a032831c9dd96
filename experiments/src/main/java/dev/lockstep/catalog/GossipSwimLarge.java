package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;

/**
 * SWIM with 10,000 members and the LAN settings of memberlist, at one user event per second for five seconds.
 * Ten members crash in that time.
 *
 * <p>What to expect: every member learns of every crash, and no live member is declared dead.
 */
public final class GossipSwimLarge implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "gossip-swim-large";
    }

    @Override
    public String description() {
        return "SWIM with 10,000 members, user events and ten crashes";
    }

    @Override
    public Scenario scenario() {
        return Scenario.fromYaml(
                        "{preset: memberlist-lan, nodes: 10000, workload: {openLoop: {arrivals: CONSTANT, stop: 6s}}}")
                .toBuilder()
                .name(name())
                .description(description())
                .faults(Faults.at(Duration.ofSeconds(2))
                        .nodes(10, 11, 12, 13, 14, 15, 16, 17, 18, 19)
                        .each(Faults.OnNode::crash))
                .duration(Duration.ofSeconds(30))
                .build();
    }
}
