package dev.lockstep.explore.generate;

import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.workload.Phases;
import java.util.Collections;
import java.util.SortedMap;

/**
 * Generates runs that test liveness several times. Other runs test it once, after a healing that also ends most stalls.
 *
 * <p>A run is a series of episodes on a small cluster under a light load. An episode has a few scenes of faults, and then a trial, in
 * which every client is busy and one replica has a fault that the protocol tolerates. The scenario checks only safety:
 * {@link Trials} finds and prolongs its stalls.
 *
 * <p>Some runs instead have a single failover amid administrative actions.
 *
 * <p>A trial lasts three timeouts. It has a stall if a client that is owed progress waits through the last two.
 */
@Internal
public final class EpisodeStrategy {

    private static final int CLUSTER_ATTEMPTS = 4;

    private final ClusterGenerator clusters;

    public EpisodeStrategy(ClusterGenerator clusters) {
        this.clusters = clusters;
    }

    /** Returns whether the protocol serves clients with a quorum, and the user has left the faults, the load and the deadlines open. */
    public boolean isPossible() {
        Scenario base = clusters.base();
        return base.clients() > 0
                && base.deployment().quorum() > 1
                // whole servers get rounds instead
                && base.deployment().capabilities().isStateVisible()
                && !clusters.hasApplication()
                && !ExploredControllers.needOpenLoop(base)
                && clusters.checks().mayOmitLiveness()
                && !clusters.checks().needsPlan();
    }

    /** Returns a run that needs no feedback from earlier ones. Requires {@link #isPossible}. */
    public PlannedRun plan(long seed) {
        return plan(seed, Collections.emptySortedMap());
    }

    /** Returns a run that may also drop the types of message among these step counts of earlier runs. */
    public PlannedRun plan(long seed, SortedMap<StepType, Integer> steps) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "swarm", 0);
        Scenario cluster = EpisodeGenerator.isContested(draw, FocusGroup.alone(clusters.idle()))
                ? contestedCluster(draw)
                : clusters.cluster(draw, clusters.smallestSize(draw, draw.happens("even", 0.3)));
        FaultModel model = new FaultModel(cluster);
        FaultCatalog catalog = clusters.catalogs().of(cluster);
        EpisodeGenerator episodes = new EpisodeGenerator(draw, model, catalog, steps);
        FaultSchedule schedule = FocusGroup.of(draw, cluster).place(episodes.generate(clusters.isBroad()));
        Scenario scenario = new RecoveryPhase(
                        clusters, catalog, seed, model, schedule, episodes.times(), Ending.SAFETY_ONLY)
                .scenario((stop, loads) -> episodes.load(), null);
        return mayProlong(scenario, model)
                ? new PlannedRun(
                        scenario.toBuilder()
                                .description("Generated episodes of faults, each followed by a trial of liveness")
                                .build(),
                        seed,
                        null,
                        true)
                : new PlannedRun(scenario, seed);
    }

    /** Prefers an even number of replicas that all vote, because each half is then one change away from being a quorum. */
    private Scenario contestedCluster(KeyedDraw draw) {
        Cluster size = clusters.smallestSize(draw, true);
        for (int attempt = 1; ; attempt++) {
            Scenario cluster = clusters.cluster(EpisodeGenerator.part(draw, "cluster", attempt), size);
            Deployment<?> group = FocusGroup.alone(cluster);
            if (attempt == CLUSTER_ATTEMPTS
                    || (2 * group.quorum() > group.cluster().replicas() && !group.clientsGiveUp())) {
                return cluster;
            }
        }
    }

    /** Prolonging adds a liveness check and removes the later actions, which must not undo a pin. */
    private boolean mayProlong(Scenario scenario, FaultModel model) {
        return !scenario.equals(clusters.base())
                && scenario.workload() instanceof Phases
                && clusters.checks().endings(model).contains(Ending.CORE_ONLY)
                && scenario.pauses() == null
                && !clusters.pins().has("churn")
                && scenario.randomAdministration() == null
                && (scenario.administration().isEmpty() || !clusters.pins().has("administration"))
                && !clusters.pins().fixes("checks.liveness");
    }
}
