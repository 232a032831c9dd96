package dev.lockstep.property;

import com.google.common.base.Suppliers;
import dev.lockstep.data.DurationText;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.FaultCatalog;
import dev.lockstep.explore.generate.ScenarioGenerator;
import dev.lockstep.explore.generate.ScenarioGenerator.ShortPhase;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Protocol;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.checks.ProlongedRuns;
import dev.lockstep.scenario.defaults.ClusterSizes;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.shrink.ClusterSimplifier;
import dev.lockstep.shrink.Frame;
import dev.lockstep.shrink.NetworkSimplifier;
import dev.lockstep.shrink.PlanSimplifier;
import dev.lockstep.shrink.ScenarioSimplifier;
import dev.lockstep.shrink.WorkloadSimplifier;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import org.jspecify.annotations.Nullable;

/**
 * The space of scenarios from which values are generated; see {@link Simulated}.
 *
 * @param protocol the protocol, or null if unspecified
 * @param sizes the replica counts, in ascending order, each repeated in proportion to its weight
 * @param clients the maximum number of clients
 * @param duration the virtual duration of a run
 * @param faults the maximum number of faults
 * @param actions the maximum number of administrative actions
 * @param kinds the kinds of faults
 * @param orderings the link ordering guarantees, simplest first
 * @param recovery the bound on recovery time, or null
 * @param linearizability whether linearizability is checked
 * @param liveness whether runs end with the recovery phase and checks of exploration
 * @param set the fixed scenario fields, each as {@code path=value}
 * @param file the scenario of a file, without its faults; null if the space is that of a protocol
 */
record ScenarioSpace(
        @Nullable Protocol<?> protocol,
        List<Integer> sizes,
        int clients,
        Duration duration,
        int faults,
        int actions,
        List<FaultKind> kinds,
        List<LinkOrdering> orderings,
        @Nullable Duration recovery,
        boolean linearizability,
        boolean liveness,
        List<String> set,
        @Nullable Scenario file) {

    /** The fraction of tries that are short runs. The others are excerpts of long runs, which have bursts. */
    private static final double SHORT_RUNS = 0.75;

    private static final List<Integer> USUAL_SIZES = List.of(3, 5);

    /** Leaves time for an election, a fault, and some activity after it. */
    private static final Duration MIN_DURATION_BEFORE_TAIL = Duration.ofSeconds(3);

    /**
     * Sets the scale of components that are generated without a protocol: it has no roles, tolerates no special faults,
     * and times out in a second.
     */
    private static final String NEUTRAL_PROTOCOL = "gossip";

    ScenarioSpace {
        if (sizes.isEmpty() || sizes.get(0) < 1) {
            throw new IllegalArgumentException("nodes=" + sizes + " must list cluster sizes of at least 1");
        }
        if (clients < 1 && file == null) {
            throw new IllegalArgumentException("clients=" + clients + " must be at least 1");
        }
        if (faults < 0) {
            throw new IllegalArgumentException("faults=" + faults + " must not be negative");
        }
        if (actions < 0) {
            throw new IllegalArgumentException("actions=" + actions + " must not be negative");
        }
        if (kinds.isEmpty() && faults > 0) {
            throw new IllegalArgumentException("kinds={} must not be empty unless faults=0");
        }
        if (orderings.isEmpty()) {
            throw new IllegalArgumentException("orderings={} must not be empty");
        }
        for (String field : List.of("duration", "faults", "randomFaults")) {
            if (liveness && new Pins(set).has(field)) {
                throw new IllegalArgumentException("set=" + set + " must not fix " + field
                        + " with liveness=true: the deadlines depend on the generated value");
            }
        }
    }

    private Duration minimumDuration() {
        return MIN_DURATION_BEFORE_TAIL.plus(tail(recovery));
    }

    private boolean isTooShort() {
        return duration.compareTo(minimumDuration()) < 0;
    }

    private ScenarioSpace requireMinimumDuration() {
        if (isTooShort()) {
            throw new IllegalArgumentException("duration=" + DurationText.format(duration) + " must be at least "
                    + DurationText.format(minimumDuration())
                    + (recovery == null ? "" : " with recovery=" + DurationText.format(recovery)));
        }
        return this;
    }

    /**
     * Returns the space that an annotation describes.
     *
     * @throws IllegalArgumentException if the protocol is unknown or an attribute is invalid
     */
    static ScenarioSpace of(Simulated simulated) {
        String usual = LockstepDomain.Unspecified.simulated().duration();
        return ofAttributes(simulated).withFixedValues(simulated.duration().equals(usual));
    }

    /** Returns the space of a parameter that is only a part of a scenario, so that {@code set} does not apply. */
    static ScenarioSpace ofParts(Simulated simulated) {
        return ofAttributes(simulated).requireMinimumDuration();
    }

    /** Replaces each attribute by the value that it has in a scenario with the fixed fields, which is the one that runs. */
    private ScenarioSpace withFixedValues(boolean hasDefaultDuration) {
        if (protocol == null || set.isEmpty()) {
            return requireMinimumDuration();
        }
        Scenario fixed = simplest();
        Pins pins = new Pins(set);
        ScenarioSpace space = withValuesOf(fixed, fixed.duration());
        // without generated faults and actions, a fixed duration needs no room for them
        if (!space.isTooShort() || (faults == 0 && actions == 0 && pins.fixes("duration"))) {
            return space;
        } else if (pins.fixes("checks.recovery") && !pins.fixes("duration") && hasDefaultDuration) {
            return withValuesOf(fixed, duration.plus(tail(space.recovery)));
        }
        boolean endsBeforeFaults = faults > 0 && fixed.duration().compareTo(endOfFaults()) < 0;
        boolean endsBeforeActions = actions > 0 && fixed.duration().compareTo(healBy(duration)) <= 0;
        // otherwise only the recovery time does not fit, which its check reports
        return (endsBeforeFaults || endsBeforeActions ? space : this).requireMinimumDuration();
    }

    private ScenarioSpace withValuesOf(Scenario fixed, Duration lasting) {
        Pins pins = new Pins(set);
        return new ScenarioSpace(
                Protocols.named(fixed.protocol()),
                pins.fixes("nodes") ? List.of(fixed.nodes()) : sizes,
                clients,
                lasting,
                faults,
                actions,
                kinds,
                orderings,
                pins.fixes("checks.recovery") ? fixed.checks().recovery() : recovery,
                linearizability,
                liveness,
                set,
                file);
    }

    private static ScenarioSpace ofAttributes(Simulated simulated) {
        List<String> assignments = List.of(simulated.set());
        SimulatedFile file = simulated.scenario().isEmpty() ? null : SimulatedFile.of(simulated, assignments);
        Scenario given = file == null ? null : file.scenario();
        String protocol = given == null ? simulated.protocol() : given.protocol();
        return new ScenarioSpace(
                protocol.isEmpty() ? null : Protocols.named(protocol),
                given == null ? sizes(simulated) : List.of(given.nodes()),
                given == null ? simulated.clients() : given.clients(),
                file != null && file.setsDuration()
                        ? file.scenario().duration()
                        : duration("duration", simulated.duration()),
                simulated.faults(),
                simulated.actions(),
                List.of(simulated.kinds()),
                Arrays.stream(simulated.orderings()).sorted().toList(),
                simulated.recovery().isEmpty() ? null : duration("recovery", simulated.recovery()),
                simulated.linearizability(),
                simulated.liveness(),
                file == null
                        ? FixedFields.withClientsOfGroups(
                                FixedFields.withKindOfWorkload(FixedFields.withPresetOptions(assignments)),
                                simulated.clients())
                        : file.fixedFields(),
                given);
    }

    private static List<Integer> sizes(Simulated simulated) {
        if (simulated.nodes().length > 0) {
            return Arrays.stream(simulated.nodes()).sorted().boxed().toList();
        } else if (simulated.protocol().isEmpty()) {
            return USUAL_SIZES;
        }
        Protocol<?> protocol = Protocols.named(simulated.protocol());
        return new ClusterSizes(protocol, options(protocol, List.of(simulated.set()))).generated(USUAL_SIZES);
    }

    private static Record options(Protocol<?> protocol, List<String> set) {
        return ScenarioTree.options(
                protocol.defaultOptions(),
                set.stream().filter(text -> text.matches("(?s)options[.=].*")).toList());
    }

    private List<Integer> distinctSizes() {
        return sizes.stream().distinct().toList();
    }

    Arbitrary<Cluster> clusters() {
        return new GeneratedArbitrary<>(
                this::cluster, new Cluster(sizes.get(0), 1), new ClusterSimplifier(distinctSizes()));
    }

    Arbitrary<Workload> workloads() {
        Scenario cluster = forParts(clients);
        return new GeneratedArbitrary<>(
                        random -> workload(new ScenarioGenerator(random.nextLong()), cluster),
                        WorkloadSimplifier.PLAIN,
                        new WorkloadSimplifier())
                .map(this::supported);
    }

    Arbitrary<NetworkConfig> networks() {
        Scenario cluster = forParts(clients);
        return new GeneratedArbitrary<>(
                random -> new ScenarioGenerator(random.nextLong()).network(cluster, Pins.NONE, orderings),
                plainNetwork(),
                new NetworkSimplifier(plainNetwork()));
    }

    private NetworkConfig plainNetwork() {
        return NetworkConfig.defaults().withOrdering(orderings.get(0));
    }

    /** The backlog of an open loop would make the linearizability check take exponential time. */
    private Workload workload(ScenarioGenerator generator, Scenario cluster) {
        return generator.workload(cluster, WorkloadSimplifier.START, !linearizability, recovery != null);
    }

    /** Returns the smallest cluster, for components that are generated separately. */
    private Scenario forParts(int clientNodes) {
        return Scenario.builder(
                        protocol == null || sizes.get(0) < protocol.fewestReplicas()
                                ? NEUTRAL_PROTOCOL
                                : protocol.name())
                .nodes(sizes.get(0))
                .clients(clientNodes)
                .duration(duration)
                .build();
    }

    /** Returns the workload without unsupported operations. A protocol that declares none gets reads and puts. */
    private Workload supported(Workload workload) {
        if (protocol == null) {
            return workload;
        }
        return OperationKinds.restrict(
                workload, OperationKinds.supported(protocol, options(protocol, set), WorkloadSimplifier.PLAIN));
    }

    /** Returns plans that are valid for every cluster in this space. */
    Arbitrary<FaultPlan> faultPlans() {
        Scenario cluster = forParts(0);
        // the protocol options with which the plan will run are unknown
        double maxDrift = FaultIntensity.defaults().maxDriftPartsPerMillion();
        Predicate<Fault> isMild = fault -> fault instanceof NodeFault.Clock clock
                ? Math.abs(clock.driftPartsPerMillion()) <= maxDrift
                : !FaultType.mayLoseSyncedData(fault);
        return new GeneratedArbitrary<>(
                random -> plans(FaultCatalog.Factory.WITHOUT_SOCKETS).generate(cluster, isMild, random),
                FaultPlan.NONE,
                new PlanSimplifier(cluster.nodes(), healBy(duration)));
    }

    /**
     * Returns bounded runs, which obey the defaults of all attributes too, unlike those of {@link ExploredSpace}.
     *
     * @throws IllegalArgumentException if there is no protocol, or it does not support one of the cluster sizes
     */
    GeneratedArbitrary<Scenario> scenarios() {
        distinctSizes().forEach(size -> FixedFields.in(baseline(new Cluster(size, clients)), set));
        Scenario simplest = baseline(new Cluster(sizes.get(0), 1));
        FaultPlanGenerator plans = plans(
                faults > 0
                        ? FaultCatalog.Factory.probing(FixedFields.in(simplest, set))
                        : FaultCatalog.Factory.WITHOUT_SOCKETS);
        SortedMap<StepType, Integer> unknown = new TreeMap<>(StepType.ORDER);
        Supplier<SortedMap<StepType, Integer>> stepCounts =
                Suppliers.memoize(() -> faults > 0 && kinds.contains(FaultKind.OTHER)
                        ? PilotRuns.stepCounts(random -> FixedFields.in(scenario(plans, unknown, true, random), set))
                        : unknown);
        FixedFields simplifier = simplifier(liveness ? null : tail(recovery));
        return new GeneratedArbitrary<>(
                random -> withFixedFields(scenario(plans, stepCounts.get(), isShortRun(random), random)),
                edges(simplest).stream().map(this::withFixedFields).toList(),
                scenario -> simplifier);
    }

    /** Returns the smallest cluster with the fixed fields, and without generated faults. */
    Scenario simplest() {
        return FixedFields.in(baseline(new Cluster(sizes.get(0), 1)), set);
    }

    FixedFields simplifier(@Nullable Duration quietEnd) {
        return new FixedFields(set, new ScenarioSimplifier(new Frame(distinctSizes(), simplest(), quietEnd)));
    }

    /** Also removes the faults outside a {@code faultModel}, which edge cases and excerpts of plans may have. */
    private Scenario withFixedFields(Scenario generated) {
        Scenario fixed = FixedFields.in(generated, set);
        if (fixed.faultModel() == null) {
            return fixed;
        }
        FaultPlan allowed =
                new FaultPlan(new AllowedFaults(fixed).retain(fixed.faults().faults()));
        return FixedFields.in(fixed.toBuilder().faults(allowed).build(), set);
    }

    /**
     * Returns the edge cases: the simplest scenario, and the same cluster under the enabled kinds of extreme faults.
     */
    private List<Scenario> edges(Scenario simplest) {
        List<Scenario> edges = new ArrayList<>(List.of(simplest));
        // extreme faults may be outside the fault model of a file
        if (faults >= simplest.nodes() && file == null) {
            List<String> roles = simplest.deployment().roles().names();
            NodeTarget first = roles.isEmpty() ? NodeTarget.node(0) : NodeTarget.role(roles.get(0));
            EdgeCasePlans.of(kinds, simplest.nodes(), first)
                    .forEach(plan -> edges.add(simplest.toBuilder().faults(plan).build()));
        }
        return edges;
    }

    /** Returns the time by which all faults must end in a run of the given duration. */
    private Duration healBy(Duration duration) {
        return duration.minus(tail(recovery));
    }

    Cluster cluster(Random random) {
        return new Cluster(sizes.get(random.nextInt(sizes.size())), clients == 0 ? 0 : 1 + random.nextInt(clients));
    }

    private boolean isShortRun(Random random) {
        return liveness || (faults > 0 && random.nextDouble() < SHORT_RUNS);
    }

    private Scenario scenario(
            FaultPlanGenerator plans, SortedMap<StepType, Integer> stepCounts, boolean isShortRun, Random random) {
        Scenario base = FixedFields.in(baseline(cluster(random)), set);
        Pins pins = new Pins(set);
        ScenarioGenerator generator = new ScenarioGenerator(random.nextLong());
        Scenario generated = generator.cluster(base, pins);
        Scenario cluster = FixedFields.in(
                generated
                        .edit()
                        .network(generator.network(generated, pins, orderings))
                        .build(),
                set);
        if (isShortRun) {
            ShortPhase phase =
                    generator.shortPhase(base, pins, cluster, plans.limits(actions, !linearizability), stepCounts);
            return liveness ? phase.withRecoveryPhase() : withChecks(phase.withFixedDuration(), base.checks());
        }
        Set<OperationKind> operations =
                OperationKinds.supported(Protocols.named(base.protocol()), cluster.options(), WorkloadSimplifier.PLAIN);
        Scenario withFaults = cluster.edit()
                .workload(OperationKinds.restrict(workload(generator, cluster), operations))
                .faults(plans.generate(cluster, fault -> true, random))
                .checks(base.checks())
                .shuffleTies(random.nextBoolean())
                .build();
        return RandomActions.addTo(withFaults, actions, healBy(duration), random);
    }

    /**
     * A protocol that declares no quorum may keep its state only in memory. If every replica may have restarted, a stall is therefore
     * only undecided, also in a longer repeat, unless the property asks for {@code recovery}.
     */
    static Scenario withChecks(Scenario run, Checks checks) {
        long restarts = run.faults().faults().stream()
                .flatMap(fault -> Stream.concat(Stream.of(fault), FaultType.handler(fault).mayInject(fault).stream()))
                .filter(fault -> FaultType.of(fault).nodeState() == FaultType.NodeState.DOWN)
                .count();
        boolean mayStall =
                run.deployment().quorum() == 0 && restarts >= run.nodes() / run.groups() && !checks.hasSetWatchdog();
        return run.toBuilder()
                .checks(mayStall ? checks.withWatchdog(run.duration().plus(ProlongedRuns.MAX_EXTENSION)) : checks)
                .build();
    }

    /** Returns a baseline scenario: default network, simple workload and no faults. */
    private Scenario baseline(Cluster cluster) {
        if (file != null) {
            return file.edit().checks(checks()).duration(duration).build();
        }
        if (protocol == null) {
            throw new IllegalArgumentException("a scenario needs a protocol: @ForAll @Simulated(protocol = \"...\")"
                    + " Scenario scenario, with one of: " + Protocols.names());
        }
        return Scenario.builder(protocol.name())
                .name(protocol.name())
                .nodes(cluster.replicas())
                .clients(cluster.clients())
                .network(plainNetwork())
                .workload(supported(WorkloadSimplifier.PLAIN))
                .checks(checks())
                .duration(duration)
                .build();
    }

    /** Generated faults may stall a correct cluster, so in a run that outlasts the default watchdog a stall is only undecided. */
    static Checks outlasting(Duration duration, Checks checks) {
        Duration watchdog = checks.watchdog();
        return watchdog != null && !checks.hasSetWatchdog() && watchdog.compareTo(duration) < 0
                ? checks.withWatchdog(duration)
                : checks;
    }

    private Checks checks() {
        Checks checks = outlasting(duration, file == null ? Checks.defaults() : file.checks());
        checks = recovery == null ? checks : checks.withRecovery(recovery);
        return linearizability ? checks.withLinearizability() : checks;
    }

    FaultPlanGenerator plans(FaultCatalog.Factory catalogs) {
        return new FaultPlanGenerator(faults, kinds, endOfFaults(), catalogs);
    }

    private Duration endOfFaults() {
        // the last quarter is fault-free, so that runs also exercise recovery
        Duration quarter = duration.dividedBy(4);
        Duration healBy = healBy(duration);
        Duration early = duration.minus(quarter);
        return early.compareTo(healBy) < 0 ? early : healBy;
    }

    /** Returns the minimum fault-free time at the end of a run. */
    private static Duration tail(@Nullable Duration recovery) {
        return recovery == null ? Duration.ofSeconds(1) : recovery.plusSeconds(1);
    }

    private static Duration duration(String name, String text) {
        try {
            return DurationText.parse(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(String.valueOf(e.getMessage()).replaceFirst("^duration", name), e);
        }
    }
}
