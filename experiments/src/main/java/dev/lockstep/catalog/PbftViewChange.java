package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.host.DiskFate;
import dev.lockstep.pbft.ClientOptions;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * PBFT view changes with seven replicas, which tolerate two failures. At 10 s the primary crashes while its successor
 * is already down. At 25 s, after both have restarted, the new primary crashes.
 *
 * <p>What to expect: clients send their requests to all replicas, which wait for the 500
 * ms view change timeout and then leave the view. The next primary is down and sends no new-view message, which costs
 * one more timeout; a further failed view would cost twice that. The second crash needs only one view change. A
 * restarted replica reloads its messages from disk and fetches what it missed, from a checkpoint if necessary.
 * Invariants and the linearizability check confirm that no operation is lost or executed twice.
 */
public final class PbftViewChange implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-view-change";
    }

    @Override
    public String description() {
        return "PBFT view changes after repeated primary crashes";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(7)
                .clients(3)
                .options(PbftOptions.DEFAULTS
                        .withTimeouts(Duration.ofMillis(500), Duration.ofMillis(200))
                        .withClients(ClientOptions.DEFAULTS.withRetryTimeout(Duration.ofMillis(500))))
                .workload(Workloads.closedLoop(4)
                        .withThinkTime(Duration.ofMillis(20))
                        .until(Duration.ofSeconds(38)))
                .fault(Faults.at(Duration.ofSeconds(8))
                        .node(1)
                        .crash()
                        .lasting(Duration.ofSeconds(12))
                        .withDisk(DiskFate.LOSE_UNSYNCED))
                .fault(Faults.at(Duration.ofSeconds(10))
                        .node("primary")
                        .crash()
                        .lasting(Duration.ofSeconds(10))
                        .withDisk(DiskFate.LOSE_UNSYNCED))
                .fault(Faults.at(Duration.ofSeconds(25))
                        .node("primary")
                        .crash()
                        .lasting(Duration.ofSeconds(5))
                        .withDisk(DiskFate.TORN_TAIL))
                .checks(Checks.defaults()
                        .withoutWatchdog()
                        .withRecovery(Duration.ofSeconds(4))
                        .withLinearizability())
                .duration(Duration.ofSeconds(40))
                .build();
    }
}
