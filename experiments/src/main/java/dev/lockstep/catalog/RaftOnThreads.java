package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * Three Raft replicas in one data centre, loaded by four clients with sixteen operations in flight each. The same node
 * classes run on real threads and in virtual time.
 *
 * <p>What to expect: in both modes an operation takes about 1.5 ms from the client to the leader, to a majority's disks
 * and back. The simulation gives each replica its own core, charges the cost model and delivers messages exactly on
 * time. Threads share this machine's cores, pay the real cost of the code, and wake up tens of microseconds late. With
 * more replicas than cores, threads are slower. On a large machine they are faster, because the cost model includes
 * system calls that in-process messages do not need.
 */
public final class RaftOnThreads implements CatalogEntry {

    /** Runs this experiment on real threads for 20 seconds. Accepts the same arguments as {@code lockstep real}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClassOnThreads(args);
    }

    @Override
    public String name() {
        return "raft-on-threads";
    }

    @Override
    public String description() {
        return "three busy Raft replicas in one data centre, for 'lockstep real'";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .nodes(3)
                .clients(4)
                .workload(Workloads.closedLoop(16))
                .duration(Duration.ofSeconds(20))
                .build();
    }
}
