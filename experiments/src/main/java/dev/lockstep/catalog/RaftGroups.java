package dev.lockstep.catalog;

import dev.lockstep.cli.Lockstep;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Rate;
import java.time.Duration;

/**
 * A thousand Raft clusters of five servers each in one simulation, as a large store has them for the ranges of its keys, with a
 * hundred thousand operations per second in all.
 *
 * <p>What to expect: operations take as long as with a single cluster, about a millisecond. The slow ones are those of the first
 * seconds, of groups whose first election was split.
 */
public final class RaftGroups implements CatalogEntry {

    private static final int GROUPS = 1_000;
    private static final int SERVERS = 5;

    /** Runs the experiment; arguments are further ones of {@code lockstep run}. */
    public static void main(String[] args) {
        Lockstep.main(CatalogArguments.run("raft-groups", args));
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
        OpenLoop load = OpenLoop.defaults();
        return Scenario.builder("raft")
                .name(name())
                .description(ReleasedDescriptions.RAFT_GROUPS)
                .nodes(GROUPS * SERVERS)
                .clients(GROUPS)
                .groups(GROUPS)
                .workload(new OpenLoop(
                        load.arrivals(), Rate.steady(100_000), Duration.ofSeconds(5), null, OperationMix.defaults()))
                .duration(Duration.ofSeconds(60))
                .build();
    }
}
