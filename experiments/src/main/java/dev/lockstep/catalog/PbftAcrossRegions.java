package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.fault.Faults;
import dev.lockstep.host.DiskFate;
import dev.lockstep.network.Networks;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * Four PBFT replicas in four AWS regions serve 500 operations per second from clients in every region, for ten minutes
 * of virtual time.
 *
 * <p>The primary crashes and restarts, a primary's outgoing messages are dropped, and for one minute every link loses
 * 2% of its messages.
 *
 * <p>What to expect: latency is the client's delay to the primary, three phases in which each replica waits for its two
 * nearest peers, and the delay of the second reply. Each primary fault causes an outage of one view change timeout, which
 * is about two seconds at these distances, followed by a view change.
 */
public final class PbftAcrossRegions implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "pbft-across-regions";
    }

    @Override
    public String description() {
        return "PBFT in four AWS regions with a primary crash, a partition and loss";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "pbft")
                .nodes(4)
                .clients(4)
                .network(Networks.regions("us-east-1", "us-west-2", "eu-west-1", "ap-northeast-1"))
                .workload(Workloads.openLoop(500)
                        .startingAt(Duration.ofSeconds(5))
                        .until(Duration.ofSeconds(590))
                        .withOperations(Workloads.uniformKeys(1_000)))
                .fault(Faults.at(Duration.ofMinutes(2))
                        .node("primary")
                        .crash()
                        .lasting(Duration.ofSeconds(30))
                        .withDisk(DiskFate.LOSE_UNSYNCED))
                .fault(Faults.at(Duration.ofMinutes(4))
                        .node("primary")
                        .dropOutgoing()
                        .lasting(Duration.ofSeconds(30)))
                .fault(Faults.at(Duration.ofMinutes(7)).loss(0.02).lasting(Duration.ofMinutes(1)))
                .duration(Duration.ofMinutes(10))
                .build();
    }
}
