package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.network.Networks;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * The PBFT arm of {@link RaftVersusPbft}, or of {@code compare raft-quorums pbft-quorums --set nodes=4,7,16,31,64}.
 * Both protocols get the same writes over the same network, and replica 0 is the primary from the start.
 *
 * <p>What to expect: a write takes five sequential messages: request, pre-prepare, prepare, commit and reply. That is
 * 1.3 ms at 260 us per hop, a quarter more than Raft. With n replicas, a batch costs (n - 1) + (n - 1)² + n (n - 1)
 * messages. Each takes CPU time, so on a fast network latency grows with n.
 */
public final class PbftQuorums implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-quorums";
    }

    @Override
    public String description() {
        return "PBFT under light load without faults; compare with raft-quorums";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(7)
                .clients(5)
                .network(Networks.lan())
                .disk(Disk.instant())
                .workload(Workloads.openLoop(100)
                        .until(Duration.ofSeconds(6))
                        .withOperations(Workloads.uniformKeys(1_000).writesOnly()))
                .duration(Duration.ofSeconds(7))
                .build();
    }
}
