package dev.lockstep.explore.generate;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.explore.Pins;
import dev.lockstep.fault.FaultType;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.AtEdges.Guarantees;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.defaults.ClusterSizes;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.liveness.Environment;
import dev.lockstep.workload.OperationKinds;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Generates the size, options and network of a run, within what the user has pinned. Safe for use by several threads. */
public final class ClusterGenerator {

    /** Most bugs need only a few replicas, and the cost of a run grows at least in proportion to their number. */
    private static final List<Integer> SIZES = List.of(3, 3, 3, 3, 4, 4, 4, 4, 4, 5, 5, 5, 6, 7);
    /** Cluster sizes for protocols without quorums. These include larger clusters, which expose slow convergence. */
    private static final List<Integer> SIZES_WITHOUT_QUORUM = List.of(3, 4, 5, 7, 16, 32);

    private static final int MAX_SMALL_SIZE = 5;

    /** The sizes of runs at an edge, besides the two smallest that the protocol accepts. */
    private static final List<Integer> LARGE_SIZES = List.of(6, 8, 9, 10);

    /** The fraction of the runs that have a size or some options at an edge. */
    private static final double AT_EDGES = 1.0 / 3;

    /** The probability of each unusual feature in such a run. An option often matters only while its feature is enabled. */
    private static final double UNUSUAL_AT_EDGES = 0.35;

    /** Two round trips, plus an allowance for queueing. */
    private static final int HOPS_PER_TIMEOUT = 7;

    private final Scenario base;
    private final Pins pins;
    private final boolean isBroad;
    private final boolean isLossy;
    private final FaultCatalog.Factory catalogs;
    private final ExploredChecks checks;
    private final List<Integer> groupSizes;
    private final Map<Cluster, Boolean> allowedSizes = new ConcurrentHashMap<>();

    /** The user's cluster without faults, load or checks. */
    private final Scenario idle;

    public ClusterGenerator(Scenario base, Pins pins) {
        this(base, pins, false);
    }

    /**
     * Creates a generator.
     *
     * @param isBroad whether a few hundred runs must reach every feature: see {@link KeyedDraw#broad}
     */
    public ClusterGenerator(Scenario base, Pins pins, boolean isBroad) {
        this.isBroad = isBroad;
        this.checks = new ExploredChecks(base, pins);
        this.base = base.edit()
                .window(null)
                .checks(pins.has("checks.linearizability") ? base.checks() : checks.asWritten())
                .build();
        this.idle = FaultSchedule.NONE
                .addTo(base.edit())
                .window(null)
                .pauses(null)
                .workload(OperationKinds.IDLE)
                .checks(Checks.none())
                .build();

        Environment environment = new Environment(idle);
        this.isLossy = pins.has("network") && !environment.synchronousHop().equals(Optional.of(environment.hop()));
        this.catalogs = FaultCatalog.Factory.probing(idle);
        this.pins = pins;
        this.groupSizes =
                ClusterSizes.of(base).generated(base.deployment().needsNoQuorum() ? SIZES_WITHOUT_QUORUM : SIZES);
    }

    /** Returns the user's scenario, which runs instead of a generated one that conflicts with a pin. */
    public Scenario base() {
        return base;
    }

    /** Returns the user's cluster without faults, load or checks. */
    Scenario idle() {
        return idle;
    }

    boolean isBroad() {
        return isBroad;
    }

    public Pins pins() {
        return pins;
    }

    /** Returns whether the user has fixed the faults, so that none can be chosen or mutated. */
    public boolean hasPinnedFaults() {
        return pins.has("faults") || pins.has("randomFaults");
    }

    /** Returns whether the scenario has kinds of node other than its service. */
    public boolean hasApplication() {
        return AllowedFaults.hasApplication(base);
    }

    /** Rejects a {@code faultModel} that leaves none of the selected kinds of fault to generate. */
    public void requireAllowedFaults(Predicate<FaultType> isUsed) {
        if (base.faultModel() == null || hasPinnedFaults()) {
            return;
        }
        Scenario anyNetwork = idle.edit()
                .network(NetworkConfig.defaults().withOrdering(LinkOrdering.DATAGRAM))
                .toScenario();
        if (catalogs.of(anyNetwork).variants().stream()
                .map(FaultVariant::type)
                .noneMatch(isUsed.and(type -> !type.injectsFaults()))) {
            throw new InvalidInputException("faultModel must allow a fault that this strategy generates for protocol "
                    + base.protocol() + ", but excludes "
                    + new AllowedFaults(base).exclusions().orElseThrow());
        }
    }

    ExploredChecks checks() {
        return checks;
    }

    public FaultCatalog.Factory catalogs() {
        return catalogs;
    }

    /** Returns the operations that the workload of a generated cluster may use. */
    Set<OperationKind> operations(Scenario cluster) {
        return OperationKinds.supported(Protocols.named(base.protocol()), cluster.options(), base.workload());
    }

    /** Returns a cluster of any size, without faults, load or checks. */
    GeneratedCluster any(KeyedDraw draw) {
        return sometimesAtEdges(draw, draw.oneOf("nodes", sizes(draw)));
    }

    /** Returns a size of a few replicas, most often the smallest that tolerates a fault. */
    Cluster smallSize(KeyedDraw draw) {
        List<Cluster> sizes = sizes(draw);
        Cluster size = draw.oneOf("nodes", sizes);
        boolean isSmall = size.replicas() <= Math.max(MAX_SMALL_SIZE, groupSizes.get(0) + 1) * base.groups();
        return isSmall && draw.happens("larger", 0.5) ? size : sizes.get(0);
    }

    /** Returns the smallest size that tolerates a fault or, if that is odd and an even one is preferred, the next. It has several clients. */
    Cluster smallestSize(KeyedDraw draw, boolean prefersEven) {
        List<Cluster> sizes = allowed(groupSizes, draw.oneOf("clients", List.of(2, 2, 3))).stream()
                .distinct()
                .toList();
        if (sizes.size() < 2) {
            return sizes.isEmpty() ? base.cluster() : sizes.get(0);
        }
        boolean isOdd = sizes.get(0).replicas() / base.groups() % 2 == 1;
        return sizes.get(isOdd && prefersEven ? 1 : 0);
    }

    /** Like {@link #cluster(KeyedDraw, Cluster)}, but some runs get an extreme size or extreme options. */
    GeneratedCluster sometimesAtEdges(KeyedDraw draw, Cluster usual) {
        if (!allowsEdges() || !draw.happens("edges", AT_EDGES)) {
            return new GeneratedCluster(cluster(draw, usual), true);
        }
        // a high fan-out would make a larger cluster too expensive
        boolean isLarge = usual.replicas() > Collections.max(LARGE_SIZES) * base.groups();
        Cluster size = isLarge || draw.happens("edge size", 0.3) ? edgeSize(draw, usual) : usual;
        Scenario before = cluster(draw, size, draw.withRarity(UNUSUAL_AT_EDGES));
        Deployment<?> start = before.deployment();
        boolean isLive = OptionEdges.declared(start) == Guarantees.ALL && draw.happens("live edges", 2.0 / 3);
        Record options = OptionEdges.move(start, isLive ? Guarantees.ALL : Guarantees.SAFETY, pins, draw);
        if (options.equals(start.options()) && size.equals(usual)) {
            return new GeneratedCluster(before, true);
        }
        Scenario moved = cluster(draw, size, options);
        boolean addsGivingUp = moved.deployment().clientsGiveUp() && !start.clientsGiveUp();
        return new GeneratedCluster(
                moved, isLive && !addsShortTimeout(moved, before) && (!addsGivingUp || allowsGivingUp(draw)));
    }

    /**
     * The user's deadlines, overrides and controllers were written for ordinary configurations. Servers and hosted
     * libraries validate their settings only when they start.
     */
    private boolean allowsEdges() {
        Deployment<?> deployment = base.deployment();
        return checks.mayOmitLiveness()
                && !pins.has("checks")
                && base.overrides() == null
                && base.controllers() == null
                && !deployment.capabilities().isDefinedByOptions()
                && deployment.protocol().simulationCost() <= 1;
    }

    private Cluster edgeSize(KeyedDraw draw, Cluster usual) {
        int fewest = base.deployment().protocol().fewestReplicas();
        List<Integer> replicas = draw.happens("fewest", 0.6) ? List.of(fewest, fewest + 1) : LARGE_SIZES;
        List<Cluster> allowed = allowed(replicas, draw.oneOf("edge clients", List.of(1, 3, 9)));
        return allowed.isEmpty() ? usual : draw.oneOf("edge nodes", allowed);
    }

    /**
     * Generates the options, network and replica settings of a run. Keeps the user's timeouts if any is pinned or if
     * the generated ones are too short.
     */
    Scenario cluster(KeyedDraw draw, Cluster size) {
        return cluster(draw, size, draw);
    }

    private Scenario cluster(KeyedDraw draw, Cluster size, KeyedDraw optionDraw) {
        Deployment<?> own = ReplicaSettingsGenerator.addPreload(idle, features(draw))
                .nodes(size.replicas())
                .clients(size.clients())
                .toScenario()
                .deployment();
        boolean mayGiveUp = own.clientsGiveUp() || allowsGivingUp(draw);
        // the user's own deadline was chosen for the user's options
        boolean mayBeSlow = own.mayRecoverSlowly() || !(checks.hasDeadline() || checks.mustBeDecided());
        Record options = OptionGenerator.of(
                own,
                features(optionDraw),
                other -> (mayGiveUp || !other.clientsGiveUp())
                        && (mayBeSlow || !other.mayRecoverSlowly())
                        && checks.applyTo(other));
        Scenario generated = cluster(draw, size, pins.options(options, idle, size));
        if (!pins.hasTimeoutOf(base.options()) && new FaultModel(generated).timeoutsCover(HOPS_PER_TIMEOUT)) {
            return generated;
        }
        Scenario ownTimeouts = cluster(
                draw, size, pins.withTimeoutsOf(base.deployment().options()).options(options, idle, size));
        // a generated option may enable a timeout that the user's options leave unused
        return addsShortTimeout(ownTimeouts, base) ? cluster(draw, size, base.options()) : ownTimeouts;
    }

    /** Returns the source from which to sample the unusual features of a run. */
    private KeyedDraw features(KeyedDraw draw) {
        return isBroad ? draw.broad() : draw;
    }

    /**
     * Client timeouts fail operations without any bug if success is required as soon as the faults end, if the network
     * keeps losing messages, or if an administrator removes a client's server.
     */
    private boolean allowsGivingUp(KeyedDraw draw) {
        return !(checks.hasDeadline() || isLossy || FaultSchedule.isAdministered(draw));
    }

    private static boolean addsShortTimeout(Scenario changed, Scenario original) {
        FaultModel model = new FaultModel(changed);
        return !model.timeoutsCover(HOPS_PER_TIMEOUT)
                && model.shortestTimeout().compareTo(new FaultModel(original).shortestTimeout()) < 0;
    }

    private Scenario cluster(KeyedDraw draw, Cluster size, Record options) {
        Scenario ownNetwork = ReplicaSettingsGenerator.addPreload(idle, features(draw))
                .nodes(size.replicas())
                .clients(size.clients())
                .options(options)
                .toScenario();
        TimeoutScale scale = TimeoutScale.of(ownNetwork.deployment());
        NetworkConfig network = NetworkGenerator.of(draw, scale, pins, catalogs::usesSockets);
        return pins.only("network")
                .applyTo(
                        ReplicaSettingsGenerator.addStraggler(ownNetwork, draw, pins)
                                .network(network)
                                .build(),
                        ownNetwork);
    }

    /** Returns the possible sizes in ascending order, each repeated in proportion to its weight. */
    private List<Cluster> sizes(KeyedDraw draw) {
        List<Cluster> allowed = allowed(groupSizes, draw.oneOf("clients", List.of(1, 2, 4)));
        return allowed.isEmpty() ? List.of(base.cluster()) : allowed;
    }

    /** Returns the valid clusters with these numbers of replicas and clients in each group, or with the pinned ones. */
    private List<Cluster> allowed(List<Integer> sizes, int clientsPerGroup) {
        int groups = base.groups();
        int clients = pins.has("clients") || base.clients() == 0 ? base.clients() : groups * clientsPerGroup;
        // only a server's own configuration could say whether an additional node votes
        boolean namesVoters = base.deployment().capabilities().isDefinedByOptions()
                && base.deployment().newQuorum().rule() != null;
        return (pins.has("nodes")
                                || namesVoters
                                || !base.cluster().kinds().isEmpty()
                                || UpgradeGenerator.hasUpgrade(base)
                        ? Stream.of(base.nodes())
                        : sizes.stream().map(size -> groups * size))
                .map(nodes -> new Cluster(nodes, clients))
                .filter(size -> allowedSizes.computeIfAbsent(size, this::isAllowed))
                .toList();
    }

    /** Returns whether the scenario's options and network are valid for a cluster of this size. */
    private boolean isAllowed(Cluster size) {
        try {
            idle.edit().nodes(size.replicas()).clients(size.clients()).build();
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
