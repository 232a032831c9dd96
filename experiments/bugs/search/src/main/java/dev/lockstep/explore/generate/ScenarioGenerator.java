package dev.lockstep.explore.generate;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.ExploredChecks.Ending;
import dev.lockstep.explore.generate.ShortRun.Setting;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Trigger;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.liveness.Environment;
import dev.lockstep.scenario.liveness.HealingTimes;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Generates short runs, and the parts of long ones, for callers such as property tests that limit the faults and choose
 * the duration themselves.
 */
@Internal
public final class ScenarioGenerator {

    private static final double HALF = 0.5;
    private static final double FAULT_FREE = 0.05;

    /** The number of timeouts that an election and one step may take. */
    private static final int MIN_PHASE_TIMEOUTS = 10;

    /** The load after the healing, in operations per longest timeout. */
    private static final int HEALED_RATE = 4;

    private static final int ATTEMPTS_PER_COUNT = 2;

    /**
     * The limits of a short run.
     *
     * @param faults the maximum number of faults; a trigger counts as one, and a heal as none
     * @param actions the maximum number of administrative actions
     * @param healBy the time by which the faults of the fault-injection phase end
     * @param types selects the types of fault to sample
     * @param isAllowed selects the faults to keep, including those that a trigger injects
     * @param mayBeOpen whether the load may be an open loop
     */
    public record Limits(
            int faults,
            int actions,
            Duration healBy,
            Predicate<FaultType> types,
            Predicate<Fault> isAllowed,
            FaultCatalog.Factory catalogs,
            boolean mayBeOpen) {}

    private final long seed;
    private final KeyedDraw draw;

    public ScenarioGenerator(long seed) {
        this.seed = seed;
        this.draw = new KeyedDraw(seed, "explore", "swarm", 0);
    }

    /** Returns the scenario with generated options and replica settings, and without faults, load or checks. */
    public Scenario cluster(Scenario base, Pins pins) {
        return new ClusterGenerator(base, pins).cluster(draw, new Cluster(base.nodes(), base.clients()));
    }

    /** Returns a network that suits the cluster's timeouts and has one of the given orderings. */
    public NetworkConfig network(Scenario cluster, Pins pins, List<LinkOrdering> orderings) {
        TimeoutScale scale = TimeoutScale.of(cluster.deployment());
        NetworkConfig network = NetworkGenerator.of(draw, scale, pins, () -> Runner.usesSockets(cluster));
        return orderings.contains(network.ordering())
                ? network
                : NetworkGenerator.healthy(draw, scale).withOrdering(orderings.get(0));
    }

    /**
     * Returns a workload from {@code start} to the end of the run. It may contain any kind of operation.
     *
     * @param mayBeOpen whether it may be an open loop
     * @param isLight whether an outage must leave little backlog
     */
    public Workload workload(Scenario cluster, Duration start, boolean mayBeOpen, boolean isLight) {
        Environment environment = new Environment(cluster);
        Workload load = new WorkloadGenerator(
                        draw, cluster, environment, FaultTiming.of(cluster, environment, cluster.duration()))
                .between(start, cluster.duration(), mayBeOpen, isLight);
        return (Workload) RecordCopy.with((Record) load, "stop", null);
    }

    /** Returns faults that lie entirely within an interval, sorted by start time. */
    public List<Fault> faults(Scenario cluster, Duration from, Duration until, FaultCatalog.Factory catalogs) {
        FaultTiming times = FaultTiming.of(cluster, new Environment(cluster), until);
        FaultSchedule schedule =
                new RateGenerator(draw, catalogs.of(cluster), times, from, ImmutableSortedMap.of()).generate(true);
        List<Fault> faults =
                FocusGroup.of(draw, cluster).place(schedule.faults().faults());
        return new AllowedFaults(cluster)
                .fit(List.of(), faults).stream()
                        .filter(fault -> FaultType.of(fault) != FaultType.HEAL && endsBy(fault, until))
                        .sorted(Comparator.comparing(Fault::at))
                        .toList();
    }

    /**
     * Samples the fault-injection phase of a short run.
     *
     * @param base the scenario from which {@code cluster} was {@linkplain #cluster generated}
     * @param stepCounts the replicas' steps in earlier runs, which triggers and message faults can name
     */
    public ShortPhase shortPhase(
            Scenario base, Pins pins, Scenario cluster, Limits limits, SortedMap<StepType, Integer> stepCounts) {
        return new ShortPhase(new ClusterGenerator(base, pins), cluster, limits, stepCounts);
    }

    /** The faults, actions and load of a short run, which the caller can complete in two ways. */
    public final class ShortPhase {

        private final ClusterGenerator clusters;
        private final Scenario cluster;
        private final Limits limits;
        private final FaultModel model;
        private final FocusGroup focus;
        private final FaultCatalog catalog;
        private final FaultSteps steps;
        private final List<Fault> faults;

        private ShortPhase(
                ClusterGenerator clusters, Scenario cluster, Limits limits, SortedMap<StepType, Integer> stepCounts) {
            this.clusters = clusters;
            this.cluster = cluster;
            this.limits = limits;
            this.model = new FaultModel(cluster);
            this.focus = FocusGroup.of(draw, cluster);
            this.catalog = limits.catalogs.of(cluster);
            this.steps = sampleSteps(stepCounts);
            this.faults = allowed(steps);
        }

        /** Returns a run with the cluster's duration and no checks, whose load continues to the end. */
        public Scenario withFixedDuration() {
            WorkloadGenerator generator = new WorkloadGenerator(draw, cluster, model.environment(), steps.times());
            List<Workload> phases = load(cluster.duration(), generator);
            Workload last = phases.removeLast();
            phases.add((Workload) RecordCopy.with((Record) last, "stop", null));
            return schedule(true)
                    .addTo(cluster.edit())
                    .workload(OperationKinds.restrict(
                            phases.size() == 1 ? phases.get(0) : new Phases(phases), clusters.operations(cluster)))
                    .shuffleTies(draw.happens("ties", HALF))
                    .build();
        }

        /** Returns a run with the checks of exploration, which lasts until their deadlines have expired. */
        public Scenario withRecoveryPhase() {
            Scenario scenario = recovering(clusters.checks().ending(draw, model));
            if (scenario.equals(clusters.base())) {
                throw new IllegalArgumentException(
                        "set=" + clusters.pins().assignments() + " must be valid in every generated run");
            }
            List<Fault> all = scenario.faults().faults().stream()
                    .filter(fault -> FaultType.of(fault) != FaultType.HEAL)
                    .toList();
            // permanent faults may exceed the limits
            return all.size() <= limits.faults && all.stream().allMatch(limits.isAllowed)
                    ? scenario
                    : recovering(clusters.checks().endings(model).get(0));
        }

        private Scenario recovering(Ending ending) {
            // an action may remove the server of a client that has a generated timeout
            boolean mayAct =
                    FaultSchedule.isAdministered(draw) || !cluster.deployment().clientsGiveUp();
            FaultTiming times =
                    FaultTiming.of(cluster, model.environment(), steps.times().healAt());
            FaultSchedule schedule = schedule(mayAct);
            List<Fault> healing = new ArrayList<>(schedule.faults().faults());
            if (!healing.isEmpty() || !schedule.actions().isEmpty()) {
                healing.add(new Fault.Heal(times.healAt()));
            }
            return new RecoveryPhase(
                            clusters,
                            catalog,
                            seed,
                            model,
                            new FaultSchedule(new FaultPlan(healing), null, schedule.actions(), null),
                            times,
                            ending)
                    .scenario(this::load, null);
        }

        /** Samples ever fewer steps until they meet the limits. */
        private FaultSteps sampleSteps(SortedMap<StepType, Integer> stepCounts) {
            Deployment<?> group = catalog.deployment();
            List<FaultVariant> variants = catalog.variants().stream()
                    .filter(variant -> variant.budget() != FaultVariant.Budget.FAULTY_CLIENT)
                    .filter(variant -> limits.types.test(variant.type()))
                    .toList();
            FaultTiming times = fittedTiming();
            // a property has few tries, so most of them get many steps
            int count = limits.faults == 0 || draw.happens("fault-free", FAULT_FREE)
                    ? 0
                    : 1 + (int) Math.max(draw.below("steps", limits.faults), draw.below("more steps", limits.faults));
            for (int attempt = 1; count > 0; attempt++) {
                KeyedDraw next = new KeyedDraw(seed, "explore", "limited steps", attempt);
                FaultSteps sampled =
                        new FaultSteps(next, group, times, FaultSteps.sample(next, variants, count), stepCounts);
                if (sampled.times().healAt().compareTo(limits.healBy) <= 0 && fits(allowed(sampled))) {
                    return sampled;
                }
                count -= attempt % ATTEMPTS_PER_COUNT == 0 ? Math.max(1, count / 5) : 0;
            }
            return new FaultSteps(draw, group, times, List.of(), stepCounts);
        }

        private boolean fits(List<Fault> candidates) {
            if (candidates.size() > limits.faults) {
                return false;
            }
            Duration recovery = clusters.base().checks().recovery();
            if (recovery == null) {
                return true;
            }
            // delayed and retransmitted messages outlast their faults, and the deadline counts from their arrival
            Scenario faulty = cluster.edit()
                    .faults(new FaultPlan(focus.place(candidates)))
                    .toScenario();
            return HealingTimes.of(faulty, seed)
                    .healed()
                    .filter(healed -> healed.plus(recovery).compareTo(cluster.duration()) > 0)
                    .isEmpty();
        }

        /** Returns the cluster's time scales, compressed if the run is only a few timeouts long. */
        private FaultTiming fittedTiming() {
            FaultTiming own = FaultTiming.of(cluster, model.environment(), Duration.ZERO);
            Duration max = Duration.ofMillis(limits.healBy.toMillis() / MIN_PHASE_TIMEOUTS);
            TimeoutScale scale = new TimeoutScale(
                    Comparators.min(own.scale().shortest(), max),
                    Comparators.min(own.scale().longest(), max));
            return new FaultTiming(scale, own.delayScale(), Duration.ZERO, own.syncNanos(), own.messageNanos());
        }

        private List<Fault> allowed(FaultSteps sampled) {
            return new AllowedFaults(cluster)
                    .fit(List.of(), sampled.transientFaults()).stream()
                            .filter(limits.isAllowed)
                            .flatMap(fault -> fault instanceof Trigger trigger ? limited(trigger) : Stream.of(fault))
                            .filter(fault -> endsBy(fault, limits.healBy))
                            .toList();
        }

        /** Keeps the allowed faults of a trigger, and disarms it early enough for them to end without a heal. */
        private Stream<Fault> limited(Trigger trigger) {
            List<Fault> inject =
                    trigger.inject().stream().filter(limits.isAllowed).toList();
            Duration span = inject.isEmpty() ? null : FaultType.span(trigger.injecting(inject));
            if (span == null) {
                return Stream.empty();
            }
            Duration excess =
                    Comparators.max(Duration.ZERO, trigger.at().plus(span).minus(limits.healBy));
            Duration armed = Objects.requireNonNull(trigger.lasts()).minus(excess);
            return armed.compareTo(Duration.ZERO) > 0
                    ? Stream.of(trigger.injecting(inject).lasting(armed))
                    : Stream.empty();
        }

        private FaultSchedule schedule(boolean mayAct) {
            // a client that requests an administrative action must survive to see its outcome
            boolean hitsClient = faults.stream().anyMatch(focus::hitsClient);
            List<ScheduledAction> actions = limits.actions == 0 || cluster.clients() == 0 || hitsClient || !mayAct
                    ? List.of()
                    : steps.actions().stream()
                            .limit(draw.below("actions", limits.actions + 1L))
                            .toList();
            return focus.place(new FaultSchedule(new FaultPlan(faults), null, actions, null));
        }

        private List<Workload> load(Duration stop, WorkloadGenerator generator) {
            Map<Setting, Object> chosen = new EnumMap<>(Setting.class);
            ShortLoad.settings(clusters, cluster)
                    .forEach((setting, values) -> chosen.put(setting, draw.oneOf(setting.name(), values)));
            if (!draw.happens("extreme reads", 0.3)) {
                chosen.remove(Setting.READ_FRACTION);
            }
            if (!limits.mayBeOpen) {
                chosen.put(Setting.LOAD, ShortLoad.Shape.CLOSED_LOOP);
            }
            FaultTiming times = steps.times();
            List<Workload> phases = new ArrayList<>(
                    new ShortLoad(clusters, draw, chosen, times, steps.changes()).until(stop, generator));
            if (phases.getLast() instanceof OpenLoop healed && healed.start().equals(times.healAt())) {
                phases.set(
                        phases.size() - 1,
                        limits.mayBeOpen
                                ? generator.open(HEALED_RATE, healed.start(), stop, healed.operations(), true)
                                : generator.closed(HEALED_RATE, healed.start(), stop, healed.operations()));
            }
            // the dense load of long runs fills logs and batches, and leaves unsynced writes at every step
            if (draw.happens("dense load", HALF)) {
                phases.removeIf(phase -> phase.start().compareTo(times.healAt()) < 0);
                phases.add(
                        0,
                        generator.between(
                                times.scale().shortest(),
                                times.healAt(),
                                limits.mayBeOpen,
                                clusters.checks().hasDeadline()));
            }
            return phases;
        }
    }

    private static boolean endsBy(Fault fault, Duration time) {
        Duration window = fault.window();
        return window != null && fault.at().plus(window).compareTo(time) <= 0;
    }
}
