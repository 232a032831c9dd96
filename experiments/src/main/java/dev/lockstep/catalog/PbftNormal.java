package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.Networks;
import dev.lockstep.pbft.BatchingOptions;
import dev.lockstep.pbft.ClientOptions;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * PBFT's normal case: one client invokes one operation at a time, there is no batching, and only the network takes
 * time. One-way delays are max(0, N(250 ms, 50 ms)), as in other consensus simulators.
 *
 * <p>What to expect: with n replicas, each operation costs n - 1 pre-prepares, (n - 1)² prepares and n (n - 1) commits,
 * or 24 messages for four replicas. {@code --verbose} prints them next to the formula. The mean time from pre-prepare to a
 * committed quorum is 733 ms for four replicas and 794 ms for sixteen, because each hop waits for an order statistic of
 * several delays. Try {@code --set nodes=16}, or {@code --set options.batching.maxRequests=256} with {@code --set
 * workload.closedLoop.outstanding=100}.
 */
public final class PbftNormal implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-normal";
    }

    @Override
    public String description() {
        return "PBFT normal case: message counts and latency, compared with theory";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(4)
                .clients(1)
                .options(PbftOptions.DEFAULTS
                        // as in the paper, a small request travels in the pre-prepare
                        .withBatching(
                                BatchingOptions.DEFAULTS.withMaxRequests(1).withInlineBytes(255))
                        // no message is lost, so no timeout should fire, even with longer delays
                        .withTimeouts(Duration.ofSeconds(30), Duration.ofSeconds(10))
                        .withClients(ClientOptions.DEFAULTS.withRetryTimeout(Duration.ofSeconds(30))))
                .network(Networks.mesh(new DurationDistribution.Normal(Duration.ofMillis(250), Duration.ofMillis(50)))
                        .withDatagrams())
                .costs(CostModel.FREE)
                .disk(Disk.instant())
                .workload(Workloads.closedLoop(1))
                .duration(Duration.ofMinutes(30))
                .build();
    }
}
