package dev.lockstep.explore.rounds;

import dev.lockstep.coverage.CoverageSummary.Items;
import dev.lockstep.explore.Draft;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.RepeatedExceptions;
import dev.lockstep.explore.RoundsPlan;
import dev.lockstep.explore.Tried;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.RoundsGenerator;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.Capsule;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Plans the runs with rounds of one exploration, from what its earlier runs have tried and found. */
public final class RoundsPlanner {
    private final ClusterGenerator clusters;
    private final RoundsGenerator generator;

    /** The number of runs with a fault at each known I/O site. Drafts share it, so it is replaced, not modified. */
    private Map<String, Integer> faultsAtSites = new TreeMap<>();

    private RepeatedExceptions reported = RepeatedExceptions.NONE;

    public RoundsPlanner(ClusterGenerator clusters) {
        this.clusters = clusters;
        this.generator = new RoundsGenerator(clusters);
    }

    /** Returns why the scenario can have no rounds; empty if it can. */
    public Optional<String> obstacle() {
        return Outages.arePossible(clusters.base())
                ? generator.obstacle()
                : Optional.of("faultModel allows no kill, crash, partition, isolate or pause of a replica");
    }

    public Draft draft(long seed) {
        Map<String, Integer> sites = faultsAtSites;
        RepeatedExceptions exceptions = reported;
        return Draft.of(() -> {
            Scenario idle = exceptions.toleratedIn(generator.scenario(seed));
            return new PlannedRun(
                    idle, seed, new RoundsPlan(generator.operations(idle), generator.hasThreads(), sites));
        });
    }

    /** Takes the result of a run of any family. */
    public void learn(Tried tried) {
        Capsule failure = tried.failure();
        if (failure != null) {
            reported = reported.with(failure.violation());
        }
        Items sites = tried.sites();
        if (sites != null) {
            Map<String, Integer> updated = new TreeMap<>(faultsAtSites);
            sites.unreached().forEach(site -> updated.putIfAbsent(site, 0));
            sites.reached().forEach(site -> updated.merge(site, 1, Integer::sum));
            faultsAtSites = updated;
        }
    }
}
