package dev.lockstep.explore.hunt;

import dev.lockstep.data.ByteSize;
import dev.lockstep.data.Comparators;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.TimeoutScale;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Topology;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.checks.ProlongedRuns;
import dev.lockstep.scenario.defaults.ClusterSizes;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.KeyChoice;
import dev.lockstep.workload.Keys;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.ValueSize;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.WriteMix;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds the scenario to explore when the user names only a protocol. */
public final class StartingPoint {

    private static final double HALF = 0.5;
    private static final int MIN_REPLICAS = 3;
    private static final int VALUE_BYTES = 20;
    /** The number of message delays in the shortest timeout. */
    private static final int DELAYS_PER_TIMEOUT = 30;
    /** The length of a run in timeouts, which leaves room for several elections after a reordering. */
    private static final int RUN_TIMEOUTS = 10;

    private StartingPoint() {}

    /**
     * Returns the protocol's default cluster with the default random faults.
     *
     * @throws IllegalArgumentException if there is no such protocol
     */
    public static Scenario of(String protocol) {
        Scenario defaults = defaults(protocol);
        Checks checks = Checks.defaults().withoutWatchdog();
        return defaults.edit()
                .description("explored from its name alone")
                .network(NetworkConfig.defaults()
                        .withOrdering(LinkOrdering.DATAGRAM)
                        .withTopology(Topology.mesh(
                                DurationDistribution.uniform(Duration.ofMillis(1), Duration.ofMillis(10)))))
                .workload(supported(defaults, defaults.workload()))
                .randomFaults(FaultIntensity.defaults())
                .checks(defaults.deployment().isLinearizable() ? checks.withLinearizability() : checks)
                .shuffleTies(true)
                .build();
    }

    /** Like {@link #of(String)}, but the faults heal within the first half of a shorter run that the assignments ask for. */
    @Internal
    public static Scenario of(String protocol, List<String> assignments) {
        Scenario usual = of(protocol);
        FaultIntensity faults = FaultIntensity.defaults();
        List<String> durations = assignments.stream()
                .filter(assignment -> new Pins(List.of(assignment)).has("duration"))
                .toList();
        Duration duration =
                ScenarioTree.of(defaults(protocol)).with(durations).bind().duration();
        return durations.isEmpty() || duration.dividedBy(2).compareTo(faults.healAt()) >= 0
                ? usual
                : usual.edit()
                        .randomFaults(faults.between(
                                Comparators.min(faults.from(), duration.dividedBy(10)), duration.dividedBy(2)))
                        .build();
    }

    /**
     * Returns a cluster that is small enough for an exhaustive search. It has no faults, no processing costs and a
     * constant message delay.
     *
     * @throws IllegalArgumentException if there is no such protocol
     */
    public static Scenario small(String protocol) {
        Scenario defaults = defaults(protocol);
        TimeoutScale scale = TimeoutScale.of(defaults.deployment());
        Checks checks = Checks.defaults().withoutWatchdog();
        OperationMix operations = new OperationMix(
                new Keys(1, KeyChoice.UNIFORM, 0),
                HALF,
                new WriteMix(1, 0, 0, 0),
                new ValueSize.Fixed(new ByteSize(VALUE_BYTES)));
        return defaults.edit()
                .description("all orders of a small scope")
                .nodes(ClusterSizes.of(defaults).atLeast(MIN_REPLICAS))
                .clients(1)
                .network(NetworkConfig.defaults()
                        .withOrdering(LinkOrdering.DATAGRAM)
                        .withTopology(Topology.mesh(
                                DurationDistribution.constant(scale.shortest().dividedBy(DELAYS_PER_TIMEOUT)))))
                .costs(CostModel.FREE)
                .disk(Disk.instant())
                .workload(supported(
                        defaults,
                        new ClosedLoop(
                                2,
                                scale.shortest().dividedBy(DELAYS_PER_TIMEOUT),
                                Duration.ofMillis(1),
                                scale.longest().multipliedBy(5),
                                operations)))
                .checks(defaults.deployment().isLinearizable() ? checks.withLinearizability() : checks)
                .duration(scale.longest().multipliedBy(RUN_TIMEOUTS))
                .build();
    }

    /** Applies the user's assignments to a starting point. Without clients, it requires linearizability only if they do. */
    @Internal
    public static Scenario assigned(Scenario start, List<String> assignments) {
        Scenario assigned = ScenarioTree.of(start).with(assignments).bind();
        if (assigned.clients() > 0) {
            return assigned;
        }
        Scenario unchecked =
                start.edit().checks(Checks.defaults().withoutWatchdog()).build();
        return ScenarioTree.of(unchecked).with(assignments).bind();
    }

    /**
     * Returns a longer version of a {@link #small} scenario that also checks progress, for which the original is too
     * short. Returns empty if the user has written the scenario, or has pinned the checks, the workload or the duration.
     */
    @Internal
    public static Optional<Scenario> prolonged(Scenario scenario, Pins pins) {
        if (!pins.isFromName()
                || Stream.of("checks", "workload", "duration").anyMatch(pins::has)
                || !(scenario.workload() instanceof ClosedLoop load)) {
            return Optional.empty();
        }
        Scenario checked = scenario.edit().checks(Checks.defaults()).build();
        Duration duration = ProlongedRuns.longest(checked, scenario.duration());
        return Optional.of(
                checked.edit().workload(load.until(duration)).duration(duration).build());
    }

    private static Scenario defaults(String protocol) {
        ScenarioEditor builder = new ScenarioEditor(protocol).name(protocol);
        Scenario usual = builder.toScenario();
        return builder.nodes(ClusterSizes.of(usual).atLeast(usual.nodes())).build();
    }

    /** Returns the workload without the operations that the protocol does not support. */
    private static Workload supported(Scenario defaults, Workload workload) {
        return OperationKinds.restrict(
                workload,
                OperationKinds.supported(
                        Protocols.named(defaults.protocol()), defaults.options(), defaults.workload()));
    }
}
