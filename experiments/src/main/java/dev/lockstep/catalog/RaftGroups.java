package dev.lockstep.catalog;

import dev.lockstep.catalog.support.CatalogEntries;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.time.Duration;

/**
 * A thousand five-server Raft groups in one simulation, like the key ranges of a large store, with 100,000 operations
 * per second in total.
 *
 * <p>What to expect: latency is about a millisecond, as in a single cluster. The slow operations occur in the first
 * seconds, in groups whose first election had a split vote.
 */
public final class RaftGroups implements CatalogEntry {

    private static final int GROUPS = 1_000;
    private static final int SERVERS = 5;

    /** Runs this experiment. Accepts the same arguments as {@code lockstep run}. */
    public static void main(String[] args) {
        CatalogEntries.runThisClass(args);
    }

    @Override
    public String name() {
        return "raft-groups";
    }

    @Override
    public String description() {
        return "1,000 five-server Raft groups, 100,000 operations per second in total";
    }

    @Override
    public Scenario scenario() {
        return CatalogEntries.builder(this, "raft")
                .nodes(GROUPS * SERVERS)
                .clients(GROUPS)
                .groups(GROUPS)
                .workload(Workloads.openLoop(100_000).startingAt(Duration.ofSeconds(5)))
                .duration(Duration.ofSeconds(60))
                .build();
    }
}
