package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.catalog.support.RaftSetup;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.Networks;
import dev.lockstep.raft.MembershipOptions;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.ReadMode;
import dev.lockstep.raft.ReadOptions;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.RandomAdministration;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * Raft with all features enabled at once: membership changes by joint consensus, leadership transfer, frequent
 * snapshots, and lease reads with clock drift up to the bound. The seed adds crashes that lose unsynced writes,
 * whole-cluster outages, pauses, partitions and degraded links.
 *
 * <p>All faults heal after 20 seconds, and operations must then succeed within the recovery bound, whatever the
 * membership is by then.
 *
 * <p>What to expect: no violation for any seed; try {@code --trials 1000}. {@code --set
 * options.membership.changes=SINGLE_SERVER} tests single-server changes.
 */
public final class RaftEverything implements CatalogEntry {

    private static final Duration HEALED = Duration.ofSeconds(20);

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-everything";
    }

    @Override
    public String description() {
        return "all Raft features under random faults and administrative actions";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .nodes(6)
                .clients(3)
                .options(options())
                // Raft does not rely on message order (§5)
                .network(Networks.mesh(DurationDistribution.exponential(Duration.ofMillis(5)))
                        .withDatagrams())
                .workload(Workloads.closedLoop(2)
                        .withThinkTime(Duration.ofMillis(40))
                        .until(Duration.ofSeconds(29))
                        // all kinds of operations on few keys, so that responses constrain each other
                        .withOperations(Workloads.uniformKeys(20)
                                .withPuts(4)
                                .withAppends(1)
                                .withCompareAndSets(1)
                                .withDeletes(1)))
                .randomAdministration(new RandomAdministration(Duration.ofSeconds(2), HEALED, 10))
                .randomFaults(faults())
                .checks(Checks.defaults()
                        .withoutWatchdog()
                        .withRecovery(Duration.ofSeconds(8))
                        .withLinearizability())
                .shuffleTies(true)
                .duration(Duration.ofSeconds(30))
                .build();
    }

    private static RaftOptions options() {
        return RaftSetup.stressed()
                // three drifts of 4% can add up on one server, and in the opposite direction on another:
                // 1.12 / 0.88 < 1.3
                .withReads(new ReadOptions(ReadMode.LEASE, 0.3))
                .withMembership(new MembershipOptions(4, MembershipOptions.Changes.JOINT_CONSENSUS, true, 10));
    }

    private static FaultIntensity faults() {
        return Faults.random()
                .between(Duration.ofSeconds(2), HEALED)
                .withMeanDuration(Duration.ofMillis(1500))
                .withCrashes(5)
                .withOutages(1)
                .withPauses(3)
                .withClocks(3)
                .withMaxDrift(40_000);
    }
}
