package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.catalog.support.RaftSetup;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.Networks;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * Raft under random faults, with all invariants enabled: crashes that lose unsynced writes, pauses, partitions,
 * degraded links, slow nodes and clock faults. Many of them target the leader. The operation history is checked for
 * linearizability.
 *
 * <p>Each seed generates a different fault plan. All faults heal after 30 seconds, and operations must then succeed
 * within the recovery bound.
 *
 * <p>What to expect: no violation. Plant a bug in {@code dev.lockstep.raft} and run with {@code --trials 2000} to get a
 * failing seed and a capsule.
 */
public final class RaftUnderFaults implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-under-faults";
    }

    @Override
    public String description() {
        return "Raft safety and liveness under random faults; try --trials 1000";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .nodes(5)
                .clients(3)
                .options(RaftSetup.stressed())
                // Raft does not rely on message order (§5)
                .network(Networks.mesh(DurationDistribution.exponential(Duration.ofMillis(5)))
                        .withDatagrams())
                .workload(Workloads.closedLoop(2)
                        .withThinkTime(Duration.ofMillis(40))
                        .until(Duration.ofSeconds(38))
                        // all kinds of operations on few keys, so that responses constrain each other
                        .withOperations(Workloads.uniformKeys(20)
                                .withPuts(4)
                                .withAppends(1)
                                .withCompareAndSets(1)
                                .withDeletes(1)))
                .randomFaults(Faults.random())
                .checks(Checks.defaults()
                        .withoutWatchdog()
                        .withRecovery(Duration.ofSeconds(8))
                        .withLinearizability())
                .shuffleTies(true)
                .duration(Duration.ofSeconds(40))
                .build();
    }
}
