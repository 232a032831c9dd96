package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.Networks;
import dev.lockstep.pbft.BatchingOptions;
import dev.lockstep.pbft.ClientOptions;
import dev.lockstep.pbft.LogOptions;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * PBFT with up to f Byzantine replicas and some Byzantine clients, under crashes, partitions and degraded links. The
 * seed determines all faults, and all invariants are enabled.
 *
 * <p>After five seconds, links heal and crashed replicas restart, but Byzantine behaviour continues. From then on
 * message delays are bounded, so each correct client's request must execute within {@code LivenessBound}. The run is
 * long enough for that bound with up to ten replicas.
 *
 * <p>What to expect: no violation. This sweep covers both kinds of authentication, and a view change timeout so short
 * that it must double:
 *
 * <pre>
 * sweep pbft-byzantine --set nodes=4,5,7,10 --set options.authentication=MACS,SIGNATURES
 *       --set options.viewChangeTimeout=20ms,300ms --seeds 1..320
 * </pre>
 *
 * <p>To break agreement, use {@code --set randomFaults=null} with {@code faults} that make two of four replicas twins,
 * on both sides of a partition. The report names the Byzantine replicas.
 */
public final class PbftByzantine implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-byzantine";
    }

    @Override
    public String description() {
        return "PBFT with random Byzantine replicas and clients; try --trials 1000";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(4)
                .clients(3)
                .options(PbftOptions.DEFAULTS
                        .withBatching(BatchingOptions.DEFAULTS
                                .withConcurrentBatches(4)
                                .withMaxRequests(4)
                                .withInlineBytes(60))
                        // a checkpoint about every 2 s, so that view changes see stable and unstable ones
                        .withLog(new LogOptions(8, 16))
                        .withTimeouts(Duration.ofMillis(300), Duration.ofMillis(100))
                        .withClients(ClientOptions.DEFAULTS.withRetryTimeout(Duration.ofMillis(250))))
                .network(Networks.mesh(Duration.ofMillis(1), Duration.ofMillis(20))
                        .withDatagrams())
                .workload(Workloads.closedLoop(2)
                        .withThinkTime(Duration.ofMillis(80))
                        .startingAt(Duration.ofMillis(100))
                        .until(Duration.ofSeconds(8))
                        // all kinds of operations on few keys, so that responses constrain each other
                        .withOperations(Workloads.uniformKeys(10)
                                .withReadShare(0.3)
                                .withValueBytes(50)
                                .withPuts(4)
                                .withAppends(1)
                                .withCompareAndSets(1)
                                .withDeletes(1)))
                .randomFaults(faults())
                .checks(Checks.defaults()
                        .withoutWatchdog()
                        // twice the longest delay, to allow for disk and queueing time
                        .withSynchronousHop(Duration.ofMillis(40)))
                .shuffleTies(true)
                .duration(Duration.ofSeconds(95))
                .build();
    }

    private static FaultIntensity faults() {
        return Faults.random()
                .between(Duration.ofMillis(200), Duration.ofSeconds(5))
                .withMeanDuration(Duration.ofMillis(800))
                .withCrashes(2)
                .withMaxDown(1)
                .withPauses(1)
                .withSlows(1)
                .withClocks(1)
                .withMaxClockStep(Duration.ofMillis(500))
                .withPartitions(2)
                .withDegradations(2)
                .withByzantineFaults(3)
                .withByzantineClientFaults(1);
    }
}
