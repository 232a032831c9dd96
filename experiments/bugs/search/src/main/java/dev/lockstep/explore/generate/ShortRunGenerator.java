package dev.lockstep.explore.generate;

import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.explore.generate.FaultVariant.Budget;
import dev.lockstep.explore.generate.FaultVariant.Target;
import dev.lockstep.explore.generate.ShortRun.Setting;
import dev.lockstep.explore.generate.ShortRun.Step;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Generates short runs on one small cluster, in the style of Twins (Bano et al., 2021): up to ten steps, at each of which a fault
 * begins and the load, the membership and live options may change. Immutable.
 */
public final class ShortRunGenerator {

    private static final double FAULT_FREE = 0.05;
    private static final int MAX_STEPS = 10;
    private static final int SOAK_TIMEOUTS = 60;

    private final ClusterGenerator clusters;
    private final FaultModel model;
    private final Scenario cluster;
    private final FocusGroup focus;
    private final FaultCatalog catalog;
    private final Deployment<?> group;
    private final List<FaultVariant> variants;
    private final List<Ending> endings;
    private final Map<Setting, List<?>> settings = new EnumMap<>(Setting.class);

    /** Samples a cluster. */
    public ShortRunGenerator(ClusterGenerator clusters, KeyedDraw draw) {
        this(clusters, draw, clusters.sometimesAtEdges(draw, clusters.smallSize(draw)));
    }

    /** Samples a cluster that is not at an edge, so that every guarantee of the protocol is checked. */
    public static ShortRunGenerator ordinary(ClusterGenerator clusters, KeyedDraw draw) {
        return new ShortRunGenerator(
                clusters, draw, new GeneratedCluster(clusters.cluster(draw, clusters.smallSize(draw)), true));
    }

    private ShortRunGenerator(ClusterGenerator clusters, KeyedDraw draw, GeneratedCluster generated) {
        this.clusters = clusters;
        this.cluster = generated.scenario();
        this.model = new FaultModel(cluster);
        this.focus = FocusGroup.of(draw, cluster);
        this.catalog = clusters.catalogs().of(cluster);
        this.group = catalog.deployment();
        this.variants = catalog.variants().stream()
                .filter(variant -> variant.budget() != Budget.FAULTY_CLIENT
                        || !clusters.checks().mustBeDecided())
                .toList();
        this.endings = generated.isLive() ? clusters.checks().endings(model) : List.of(Ending.SAFETY_ONLY);
        settings.put(Setting.ENDING, endings);
        if (cluster.clients() > 0 && !clusters.pins().has("workload")) {
            settings.putAll(ShortLoad.settings(clusters, cluster));
        }
        // an action may remove the server of a client that has a generated timeout, which only liveness forbids
        boolean mayFailOperations = clusters.isBroad() && !generated.isLive();
        if (cluster.clients() > 0
                && group.survivesRandomActions()
                && (FaultSchedule.isAdministered(draw) || !group.clientsGiveUp() || mayFailOperations)) {
            settings.put(Setting.ADMINISTRATION, List.of(false, true));
        }
        if (!OptionGenerator.liveOptions(clusters, group).isEmpty()) {
            settings.put(Setting.LIVE_OPTIONS, List.of(false, true));
        }
    }

    /** Returns the cluster without faults, load or checks. */
    public Scenario cluster() {
        return cluster;
    }

    public List<FaultVariant> variants() {
        return variants;
    }

    /** Returns the possible values of each setting that applies to this cluster. */
    public Map<Setting, List<?>> settings() {
        return Collections.unmodifiableMap(settings);
    }

    /** Returns whether a fault may last to the end of a run, with some liveness check still in force. */
    public boolean allowsPermanent(FaultVariant variant, Target target) {
        if (!variant.canBePermanent()
                || target.nodes().size() > 1
                || focus.isClient(target.nodes().get(0))) {
            return false;
        }
        BitSet gone = new BitSet();
        target.nodes().stream()
                .filter(node -> !node.isRole())
                .forEach(node -> gone.set(node.id() % group.cluster().replicas()));
        return endings.contains(Ending.CORE_ONLY)
                || (FaultSchedule.survivesAnyCrashes(group)
                        && FaultSchedule.staysConnected(group, gone)
                        && (variant.type() == FaultType.CRASH || variant.type() == FaultType.STOP));
    }

    /** Samples the steps of a run. */
    public ShortRun sample(long seed) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "short steps", 0);
        if (draw.happens("fault-free", FAULT_FREE)) {
            return new ShortRun(List.of(), Map.of());
        }
        return new ShortRun(FaultSteps.sample(draw, variants, 1 + (int) draw.below("steps", MAX_STEPS)), Map.of());
    }

    /**
     * Returns the scenario of a run.
     *
     * @param stepCounts the replicas' steps in earlier runs, which triggers and message faults can name
     */
    public Scenario scenario(ShortRun run, long seed, SortedMap<StepType, Integer> stepCounts) {
        KeyedDraw draw = new KeyedDraw(seed, "explore", "short", 0);
        Map<Setting, Object> chosen = choose(run, draw);
        Ending ending = ending(run, draw);
        FaultSteps steps = new FaultSteps(
                draw, group, FaultTiming.of(cluster, model.environment(), warmUp(run, seed)), run.steps(), stepCounts);
        FaultTiming times = steps.times();
        List<Fault> faults = new ArrayList<>(steps.transientFaults());
        // a client that requests an administrative action must survive to see its outcome
        boolean isAdministered = Boolean.TRUE.equals(chosen.get(Setting.ADMINISTRATION))
                && faults.stream().noneMatch(focus::hitsClient);
        if (!faults.isEmpty() || isAdministered) {
            faults.add(new Fault.Heal(times.healAt()));
        }
        if (ending != Ending.CORE_ONLY) {
            faults.addAll(afterHealing(run, steps, draw));
        }
        FaultSchedule schedule = focus.place(
                new FaultSchedule(new FaultPlan(faults), null, isAdministered ? steps.actions() : List.of(), null));
        Scenario scenario = new RecoveryPhase(clusters, catalog, seed, model, schedule, times, ending)
                .scenario(
                        new ShortLoad(clusters, draw, chosen, times, steps.changes()),
                        steps.hasPermanentFault() ? at -> focus.place(steps.permanentFaults(at)) : null);
        return Boolean.TRUE.equals(chosen.get(Setting.LIVE_OPTIONS)) && !isFallback(scenario)
                ? OptionGenerator.withLiveChanges(clusters, scenario, draw, steps.changes())
                : scenario;
    }

    /** Faults keep restarting nodes, so the runs without faults that have their full length also test a long uptime. */
    private Duration warmUp(ShortRun run, long seed) {
        if (UpgradeGenerator.hasUpgrade(cluster)) {
            // the old version needs time to start
            return PowerFailures.of(cluster, seed)
                    .warmUp()
                    .plus(TimeoutScale.of(group).longest());
        }
        return run.steps().isEmpty() && !group.capabilities().isExpensive() && !EarlyEnd.maySkipDeadlines(cluster, seed)
                ? TimeoutScale.of(group).longest().multipliedBy(SOAK_TIMEOUTS)
                : PowerFailures.of(cluster, seed).warmUp();
    }

    /** Returns whether this is the user's scenario, which replaces a run that conflicts with a pin. */
    public boolean isFallback(Scenario scenario) {
        return scenario.equals(clusters.base());
    }

    private Map<Setting, Object> choose(ShortRun run, KeyedDraw draw) {
        Map<Setting, Object> chosen = new EnumMap<>(Setting.class);
        settings.forEach((setting, values) -> {
            Object sampled = switch (setting) {
                case LOAD -> testsLease(run) ? ShortLoad.Shape.DENSE_READS : draw.oneOf(setting.name(), values);
                case LIVE_OPTIONS -> draw.rarely("live options");
                case READ_FRACTION -> draw.happens("extreme reads", 0.3) ? draw.oneOf("reads", values) : values.get(0);
                default -> draw.oneOf(setting.name(), values);
            };
            chosen.put(setting, run.settings().getOrDefault(setting, sampled));
        });
        return chosen;
    }

    private boolean testsLease(ShortRun run) {
        return catalog.testsLeases()
                && run.steps().stream().anyMatch(step -> step.variant().type() == FaultType.CLOCK);
    }

    private Ending ending(ShortRun run, KeyedDraw draw) {
        if (run.settings().get(Setting.ENDING) instanceof Ending fixed) {
            return fixed;
        }
        if (endings.contains(Ending.CORE_ONLY) && run.steps().stream().anyMatch(Step::isPermanent)) {
            return Ending.CORE_ONLY;
        }
        return run.steps().size() > 1 && endings.size() > 1 ? clusters.checks().ending(draw, model) : endings.get(0);
    }

    /** Returns the faults that begin once the others have healed, in a protocol that needs no quorum. */
    private List<Fault> afterHealing(ShortRun run, FaultSteps steps, KeyedDraw draw) {
        Duration healAt = steps.times().healAt();
        List<Fault> faults = new ArrayList<>(steps.permanentFaults(healAt.plusMillis(1)));
        if (run.steps().size() > 1) {
            faults.addAll(FaultSchedule.permanentCrashes(draw, catalog, healAt));
            faults.addAll(FaultSchedule.brokenLink(draw, group, Duration.ZERO, healAt));
        }
        return faults;
    }
}
