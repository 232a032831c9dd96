package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.Networks;
import dev.lockstep.pbft.BatchingOptions;
import dev.lockstep.pbft.ClientOptions;
import dev.lockstep.pbft.LogOptions;
import dev.lockstep.pbft.Optimizations;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * PBFT under random faults, with all invariants and optimizations enabled: crashes that lose unsynced writes, pauses,
 * partitions, degraded links, slow nodes and clock faults. Many of them target the primary. The operation history is
 * checked for linearizability.
 *
 * <p>Each seed generates a different fault plan. All faults heal after 30 seconds, and operations must then succeed
 * within the recovery bound. Replicas persist their messages, so a crashed replica does not count as faulty.
 *
 * <p>What to expect: no violation. Plant a bug in {@code dev.lockstep.pbft} and run with {@code --trials 500} to get a
 * failing seed and a capsule. {@code --set options.authentication=SIGNATURES} tests the other view change protocol.
 */
public final class PbftUnderFaults implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-under-faults";
    }

    @Override
    public String description() {
        return "PBFT safety and liveness under random faults; try --trials 300";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(4)
                .clients(3)
                .options(PbftOptions.DEFAULTS
                        .withTimeouts(Duration.ofMillis(300), Duration.ofMillis(100))
                        .withClients(ClientOptions.DEFAULTS.withRetryTimeout(Duration.ofMillis(200)))
                        .withOptimizations(new Optimizations(true, true, true))
                        // some requests are larger, so both inline and separate transmission occur
                        .withBatching(BatchingOptions.DEFAULTS.withInlineBytes(100))
                        // a checkpoint every half second, so that a short outage requires a state transfer
                        .withLog(new LogOptions(16, 32)))
                // PBFT does not rely on message order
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
                .duration(Duration.ofSeconds(45))
                .build();
    }
}
