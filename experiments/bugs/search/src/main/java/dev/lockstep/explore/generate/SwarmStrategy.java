package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.explore.Draft;
import dev.lockstep.explore.PlannedRun;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Enables a random subset of faults, options and workloads in each run (Groce et al., "Swarm testing", 2012). Omitting
 * a feature exposes the behaviour that it would have masked. A run begins with a fault-injection phase; then the faults
 * heal, and the protocol's liveness guarantees must hold.
 */
public final class SwarmStrategy implements Strategy {

    /**
     * If the user has set a watchdog, one seed in this many has no faults, so that the watchdog's limit applies
     * unchanged.
     */
    private static final int FAULT_FREE_EVERY = 10;

    /** The length of a phase with rates, in timeouts, times the number of replicas and their simulation cost. */
    private static final int REPLICA_TIMEOUTS = 420;

    private static final int SHORTEST_PHASE = 20;

    /** The fraction of the runs with rates that may have a large cluster. */
    private static final double ANY_SIZE = 0.25;

    private static final double DENSE_LOAD = 0.75;

    private final ClusterGenerator clusters;
    private final ExploredChecks checks;
    private final boolean usesPriorities;

    /**
     * Creates the strategy for one exploration.
     *
     * @param usesPriorities whether link priorities replace all faults
     */
    public SwarmStrategy(ClusterGenerator clusters, boolean usesPriorities) {
        this.clusters = clusters;
        this.checks = clusters.checks();
        this.usesPriorities = usesPriorities;
    }

    @Override
    public Draft draft(long seed) {
        return draft(seed, new TreeMap<>(StepType.ORDER));
    }

    /** Like {@link #draft(long)}, with the steps of earlier runs, which triggers and message faults can name. */
    public Draft draft(long seed, SortedMap<StepType, Integer> stepCounts) {
        return Draft.of(() -> new PlannedRun(generate(seed, stepCounts), seed));
    }

    private Scenario generate(long seed, SortedMap<StepType, Integer> stepCounts) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "swarm", 0);
        boolean hasRates = !usesPriorities && !isFaultFree(seed) && !clusters.hasApplication();
        GeneratedCluster generated = hasRates && !draw.happens("any size", ANY_SIZE)
                ? clusters.sometimesAtEdges(draw, clusters.smallSize(draw))
                : clusters.any(draw);
        Scenario cluster = hasRates ? withLateCopies(generated.scenario(), draw) : generated.scenario();
        FaultModel model = new FaultModel(cluster);
        TimeoutScale scale = TimeoutScale.of(cluster.deployment());
        Duration warmUp = PowerFailures.of(cluster, seed).warmUp();
        Duration from = scale.shortest().multipliedBy(2).plus(warmUp);
        Ending ending = generated.isLive() ? ending(seed, draw, model) : Ending.SAFETY_ONLY;
        // liveness bounds grow with the fault-injection phase, and sustaining load until they expire is expensive
        Duration healAt = from.plus(
                hasRates
                        ? phaseWithRates(cluster, scale.shortest())
                        : scale.sample(draw, "trouble", SHORTEST_PHASE, ending.isLoaded() ? SHORTEST_PHASE : 80));
        FaultTiming times = FaultTiming.of(cluster, model.environment(), healAt);
        FaultCatalog catalog = clusters.catalogs().of(cluster);
        FocusGroup focus = FocusGroup.of(draw, cluster);
        FaultSchedule schedule;
        if (isFaultFree(seed)) {
            schedule = FaultSchedule.NONE;
        } else if (usesPriorities) {
            schedule = FaultSchedule.ofPriorities(draw, cluster, from, healAt);
        } else if (hasRates) {
            FaultSchedule rates =
                    new RateGenerator(draw, catalog, times, from, stepCounts).generate(checks.mustBeDecided());
            schedule = focus.place(clusters.pins().has("randomFaults") ? rates.withIdleIntensity(from, healAt) : rates);
        } else {
            FaultPlan plan =
                    new ApplicationFaultGenerator(seed, catalog, times.healingAt(warmUp), stepCounts).generate();
            schedule = focus.place(new FaultSchedule(plan, null, List.of(), null));
            times = times.healingAt(FaultPhase.end(plan).orElseThrow());
        }
        RecoveryPhase recovery = new RecoveryPhase(clusters, catalog, seed, model, schedule, times, ending);
        return (hasRates ? recovery.shortest() : recovery)
                .scenario((stop, loads) -> load(draw, hasRates, loads, scale.shortest(), stop), null);
    }

    /** A fixed duration must leave time for the recovery. */
    private Duration phaseWithRates(Scenario cluster, Duration timeout) {
        long cost = Math.max(3L, cluster.nodes())
                * Math.max(1, cluster.deployment().protocol().simulationCost());
        Duration phase = timeout.multipliedBy(REPLICA_TIMEOUTS / cost);
        Duration limit =
                clusters.pins().has("duration") ? clusters.base().duration().dividedBy(4) : phase;
        return Comparators.max(timeout.multipliedBy(SHORTEST_PHASE), Comparators.min(phase, limit));
    }

    /** Lets the copies that a fault makes arrive long after their originals, if the network makes none itself. */
    private Scenario withLateCopies(Scenario cluster, KeyedDraw draw) {
        NetworkConfig network = cluster.network();
        if (clusters.pins().has("network")
                || network.ordering() != LinkOrdering.DATAGRAM
                || network.duplication().probability() > 0) {
            return cluster;
        }
        Duration delay = RateGenerator.replayDelay(draw, TimeoutScale.of(cluster.deployment()));
        return cluster.edit()
                .network(network.withDuplication(0, DurationDistribution.uniform(Duration.ZERO, delay)))
                .toScenario();
    }

    private Ending ending(long seed, KeyedDraw draw, FaultModel model) {
        return usesPriorities || isFaultFree(seed) ? checks.quietEnding(draw) : checks.ending(draw, model);
    }

    private List<Workload> load(
            KeyedDraw draw, boolean hasRates, WorkloadGenerator loads, Duration start, Duration stop) {
        boolean needsOpenLoop = ExploredControllers.needOpenLoop(clusters.base());
        if (hasRates && !needsOpenLoop && !checks.hasDeadline() && draw.happens("dense load", DENSE_LOAD)) {
            return loads.dense(start, stop);
        }
        Workload load = needsOpenLoop
                ? loads.openBetween(start, stop, checks.hasDeadline() || usesPriorities)
                : loads.between(start, stop, !usesPriorities, checks.hasDeadline());
        return List.of(draw.rarely("waiting load") ? loads.withAutomaticStart(load) : load);
    }

    private boolean isFaultFree(long seed) {
        return checks.hasWatchdog() && seed % FAULT_FREE_EVERY == 2;
    }
}
