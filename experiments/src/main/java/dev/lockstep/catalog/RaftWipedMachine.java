package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;

/**
 * A machine returns with an empty disk, and receives six snapshots of 20 MB through a NIC of 100 Mbps. The load runs for
 * the first 9 s of the recovery, which cannot be shorter, so all latencies are those during the recovery.
 *
 * <p>What to expect: the snapshots delay the other messages of the machines that send them. A throttle protects the clients'
 * p99 and prolongs the recovery. Compare with {@code lockstep sweep raft-wiped-machine --set
 * options.snapshots.bytesPerSecond=0,2000000,1000000}.
 *
 * <p>A wiped disk is outside Raft's fault model, so {@code raft-safety} is undecided in every run. The scenario accepts that.
 */
public final class RaftWipedMachine implements CatalogEntry {

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-wiped-machine";
    }

    @Override
    public String description() {
        return "Client latency while a wiped machine receives its snapshots";
    }

    @Override
    public Scenario scenario() {
        return Scenario.fromYaml("""
                protocol: raft
                groups: 8
                nodes: 24
                clients: 8
                machines: {count: 4}
                network: {bandwidth: {rate: 100Mbps}}
                preload: {size: 160MB, valueSize: 100kB}
                workload: {openLoop: {rate: 400, start: 8s, stop: 17s, operations: {readShare: 0}}}
                faults: [{crash: {machine: 3, at: 3s, restartAfter: 5s, disk: WIPE}}]
                duration: 35s
                checks: {undecided: REPORT}
                """)
                .edit()
                .name(name())
                .description(description())
                .build();
    }
}
