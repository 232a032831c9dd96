package dev.lockstep.explore.generate;

import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Script;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Generates the cluster and the checks of a run with rounds. Its faults and operations are decided while it runs. */
public final class RoundsGenerator {
    /** The fraction of an expensive system's runs with generated options and networks, which slow down the simulation. */
    private static final double VARIED = 0.1;

    private final ClusterGenerator clusters;

    public RoundsGenerator(ClusterGenerator clusters) {
        this.clusters = clusters;
    }

    /** Returns why the scenario can have no rounds; empty if it can. */
    public Optional<String> obstacle() {
        Scenario base = clusters.base();
        Set<OperationKind> operations = operations(base);
        if (base.clients() == 0
                || !(operations.contains(OperationKind.PUT) || operations.contains(OperationKind.APPEND))) {
            return Optional.of("no client can put or append, so nothing shows when the cluster has recovered");
        } else if (!base.deployment().isLinearizable()) {
            return Optional.of("the protocol does not claim linearizability, and rounds do not check convergence");
        } else if (clusters.checks().needsPlan()) {
            return Optional.of("the fixed fields or the checks need the faults and the load to be planned in advance");
        } else if (base.controllers() != null || UpgradeGenerator.hasUpgrade(base)) {
            return Optional.of("the times of controllers and upgrades are planned in advance");
        }
        return Optional.empty();
    }

    public boolean hasThreads() {
        return clusters.catalogs().of(clusters.idle()).hasThreads();
    }

    public Set<OperationKind> operations(Scenario cluster) {
        return clusters.operations(cluster);
    }

    /** Returns a scenario without faults or load. */
    public Scenario scenario(long seed) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "swarm", 0);
        Scenario base = clusters.base();
        Scenario cluster = base.deployment().capabilities().isExpensive() && !draw.happens("varied", VARIED)
                ? clusters.idle()
                : clusters.cluster(draw, clusters.smallSize(draw));
        Scenario scenario = cluster.edit()
                .workload(new Script(List.of()))
                .checks(clusters.checks().withoutDeadlines())
                .shuffleTies(false)
                .eventLimit(RecoveryPhase.eventLimit(cluster))
                .build();
        return clusters.pins().without("checks.watchdog").applyTo(scenario, scenario);
    }
}
