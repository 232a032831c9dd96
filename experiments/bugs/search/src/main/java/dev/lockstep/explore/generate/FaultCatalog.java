package dev.lockstep.explore.generate;

import com.google.common.base.Suppliers;
import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.byzantine.StructuralMutation;
import dev.lockstep.explore.generate.FaultVariant.Budget;
import dev.lockstep.explore.generate.FaultVariant.Slot;
import dev.lockstep.explore.generate.FaultVariant.Target;
import dev.lockstep.fault.DataFault;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.host.DiskFate;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.protocol.ByzantineBehaviour;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.MixedTransports;
import dev.lockstep.protocol.PeerConnection;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.faults.ClockDrift;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The variants of each row of the fault table that a cluster must survive. Every protocol gets the faults that are indistinguishable
 * from crashes, pauses or slow links. The others depend on its declarations. Generators that choose their own times and
 * targets take their crashes from here too.
 */
public final class FaultCatalog {

    private static final double HALF = 0.5;
    private static final String THE_CLUSTER = "the cluster";
    private static final int RARE = 1;
    static final int COMMON = 4;
    static final int FREQUENT = 8;

    private final Deployment<?> deployment;
    private final Cluster cluster;
    private final AllowedFaults allowed;

    /** Those of the whole run: with groups, only the generic ones. */
    private final Behaviours behaviours;

    private final double toleratedDrift;
    private final boolean trustsClocks;
    private final boolean hasDatagrams;
    private final boolean hasBothTransports;
    private final boolean hasConnections;
    private final boolean hasThreads;
    private final List<NodeTarget> replicas;

    /** The first two replicas, for faults that cannot follow a role. */
    private final List<Target> byId;

    /** The holder of each role, the leader first, and a follower; without roles, {@link #byId}. */
    private final List<Target> byRole;

    private final List<Target> client;
    private final List<Target> all;

    /** Creates the catalogs of one protocol's generated clusters. Safe for use by several threads. */
    public static final class Factory {

        /** Omits the faults that act on sockets or threads. */
        public static final Factory WITHOUT_SOCKETS = new Factory(() -> false);

        private final Supplier<Boolean> usesSockets;

        private final Supplier<Boolean> hasThreads;

        Factory(Supplier<Boolean> usesSockets) {
            this(usesSockets, () -> false);
        }

        private Factory(Supplier<Boolean> usesSockets, Supplier<Boolean> hasThreads) {
            this.usesSockets = usesSockets;
            this.hasThreads = hasThreads;
        }

        /** Returns a factory that may start {@code idle} on first use, to see whether its nodes have sockets and threads. */
        public static Factory probing(Scenario idle) {
            Supplier<Boolean> isServer = () -> idle.deployment().capabilities().hasOpaqueMessages();
            return new Factory(
                    Suppliers.memoize(() -> isServer.get() || Runner.usesSockets(idle)),
                    Suppliers.memoize(() -> isServer.get() || Runner.hasThreads(idle)));
        }

        boolean usesSockets() {
            return usesSockets.get();
        }

        /** Returns the catalog of one group of a scenario. */
        FaultCatalog of(Scenario scenario) {
            return new FaultCatalog(scenario, usesSockets(), hasThreads.get());
        }
    }

    private FaultCatalog(Scenario scenario, boolean usesSockets, boolean hasThreads) {
        this.hasThreads = hasThreads;
        this.deployment = FocusGroup.alone(scenario);
        this.cluster = deployment.cluster();
        this.allowed = new AllowedFaults(scenario);
        this.behaviours = new Behaviours(scenario.deployment().behaviours());
        this.toleratedDrift = ClockDrift.tolerated(scenario);
        // a limit of 1 means that there is none, but a scenario that states it must not get less drift
        this.trustsClocks = toleratedDrift < 1 || scenario.deployment().toleratedClockDrift() < 1;
        this.hasDatagrams = scenario.network().ordering() == LinkOrdering.DATAGRAM;
        this.hasBothTransports = hasDatagrams && deployment.protocol() instanceof MixedTransports;
        this.hasConnections = usesSockets || Protocols.named(scenario.protocol()) instanceof PeerConnection.Aware;
        this.replicas = IsolationGenerator.nodes(0, cluster.replicas());
        List<NodeTarget> targets = Optional.of(allowed.targetsAmong(replicas))
                .filter(some -> !some.isEmpty())
                .orElse(replicas);
        this.byId = targets.stream().limit(2).map(Target::of).toList();
        List<String> roles = deployment.roles().names();
        // a role of the service may be held by any of its nodes
        boolean hasRoles =
                !roles.isEmpty() && replicas.size() > 1 && targets.containsAll(replicas.subList(0, cluster.servers()));
        List<Target> own = !hasRoles
                ? byId
                : concat(roles, List.of("follower")).stream()
                        .distinct()
                        .sorted(Comparator.comparing(
                                role -> !role.equals(deployment.roles().leaderRole())))
                        .map(NodeTarget::role)
                        .map(Target::of)
                        .toList();
        Stream<Target> applications = cluster.kinds().all().stream()
                .skip(1)
                .flatMap(kind -> targets.stream()
                        .filter(node -> kind.contains(node.id()))
                        .limit(1))
                .map(Target::of);
        this.byRole = Stream.concat(applications, own.stream()).distinct().toList();
        this.client = cluster.clients() == 0
                ? List.of()
                : List.of(new Target("a client", List.of(NodeTarget.node(cluster.size() - 1)), List.of()));
        this.all = List.of(new Target("all replicas", targets, List.of()));
    }

    /** Returns the deployment of the group as a cluster of its own. */
    Deployment<?> deployment() {
        return deployment;
    }

    boolean isBackground(NodeTarget replica) {
        return allowed.isBackground(replica.id());
    }

    int firstOfApplication() {
        return allowed.firstOfApplication();
    }

    /** Returns whether the protocol or the scenario limits the drift of clocks, so that guarantees may depend on them. */
    boolean trustsClocks() {
        return trustsClocks;
    }

    double toleratedDrift() {
        return toleratedDrift;
    }

    /** Returns the names of the Byzantine behaviours that are generated for replicas. */
    List<String> behavioursOfReplicas() {
        return behaviours.generated().stream()
                .filter(behaviour -> !behaviour.isForClients())
                .map(ByzantineBehaviour::name)
                .toList();
    }

    boolean hasThreads() {
        return hasThreads;
    }

    boolean hasDatagrams() {
        return hasDatagrams;
    }

    /**
     * Returns a crash that leaves the disk in the given state or, half of the time if nodes notice closed connections, a kill.
     *
     * @param key distinguishes the faults that are sampled with the same {@code draw}
     * @param down null if the node stays down
     */
    Fault crashOrKill(
            KeyedDraw draw, String key, NodeTarget node, Duration at, @Nullable Duration down, DiskFate disk) {
        return hasConnections && draw.happens("kill " + key, HALF)
                ? new NodeFault.Kill(node, at, down)
                : crash(node, at, down, disk);
    }

    /** Returns a kill, or a crash with any disk state that every protocol must survive. */
    Fault crashOrKill(KeyedDraw draw, String key, NodeTarget node, Duration at, Duration down) {
        return crashOrKill(draw, key, node, at, down, draw.oneOf("disk " + key, DiskStalls.SURVIVABLE_FATES));
    }

    /** Returns a crash whose purpose is its effect on the disk, so that no kill can replace it. */
    public static Fault crash(NodeTarget node, Duration at, @Nullable Duration down, DiskFate disk) {
        return new NodeFault.Crash(node, at, down, disk);
    }

    /** Returns those of the nodes that the scenario's fault model allows as the target of a kind of fault. */
    List<NodeTarget> allowed(FaultType type, List<NodeTarget> nodes) {
        return nodes.stream()
                .filter(node -> allowed.allows(type, List.of(node)))
                .toList();
    }

    boolean allowsAtOnce(FaultType type, List<NodeTarget> nodes) {
        return allowed.allows(type, nodes);
    }

    /** Returns the variants of all kinds, with the targets that the scenario's fault model allows. */
    List<FaultVariant> variants() {
        return Stream.of(FaultType.values())
                .filter(allowed::allows)
                .flatMap(type -> variants(type).stream())
                .map(variant -> hasBothTransports ? LinkVariants.sometimesOnOneTransport(variant) : variant)
                .map(variant -> variant.aimedAt(variant.targets().stream()
                        .filter(target -> isAllowed(variant, target))
                        .toList()))
                .filter(variant -> !variant.targets().isEmpty())
                .toList();
    }

    static boolean selectsItsNodes(Target target) {
        return target.name().equals(THE_CLUSTER);
    }

    /** A link fault needs an allowed node at only one end. */
    private boolean isAllowed(FaultVariant variant, Target target) {
        FaultType type = variant.type();
        return selectsItsNodes(target)
                || allowed.allows(
                        type == FaultType.RESTART && allowed.allows(FaultType.CRASH) ? FaultType.CRASH : type,
                        target.nodes())
                || (type.scope() == FaultType.Scope.LINKS
                        && !target.peers().isEmpty()
                        && allowed.allows(type, target.peers()));
    }

    /** Returns the variants of a kind of fault; none if it is outside the fault model or could have no effect. */
    List<FaultVariant> variants(FaultType type) {
        Row row = new Row(type);
        List<Target> machines = concat(byRole, all);
        // a process of an application may exit when a write fails, but must not ignore it
        List<Target> failingWrites = deployment.protocol().survivesFailedWrites()
                ? machines
                : byRole.stream()
                        .filter(target -> allowed.isOfApplication(target.nodes().get(0), List.of()))
                        .toList();
        return switch (type) {
            case CRASH -> crashes(row, machines);
            case KILL ->
                when(
                        hasConnections || !allowed.allows(FaultType.CRASH),
                        row.one(
                                "",
                                FREQUENT,
                                machines,
                                slot -> new NodeFault.Kill(slot.node(), slot.at(), slot.lasts())));
            case STOP -> List.of(row.one("", RARE, machines, SlotFaults::stop));
            case RESTART ->
                List.of(
                        row.many("", RARE, byId, SlotFaults::earlyRestart),
                        row.many("crash loop", FREQUENT, concat(byId, all), slot -> SlotFaults.crashLoop(slot, this))
                                .using(Budget.SLOWDOWN));
            case REBOOT ->
                List.of(row.one(
                        "",
                        deployment.recoversByReboot() ? FREQUENT : RARE,
                        byRole,
                        slot -> new NodeFault.Reboot(slot.node(), slot.at(), slot.window())));
            case PAUSE ->
                List.of(row.one(
                        "", COMMON, machines, slot -> new NodeFault.Pause(slot.node(), slot.at(), slot.lasts())));
            case MEMORY_PRESSURE -> List.of(row.one("", RARE, byRole, SlotFaults::memoryPressure));
            case SLOW -> slowdowns(row, machines);
            case SLOW_THREADS ->
                when(
                        hasThreads,
                        row.one(
                                        "",
                                        FREQUENT,
                                        concat(all, byRole),
                                        slot -> SlowThreadGenerator.on(
                                                slot.node(), slot.draw(), slot.times(), slot.at(), slot.lasts()))
                                .using(Budget.SLOW_THREADS));
            case OVERLOAD ->
                List.of(row.one("", RARE, wholeCluster(), this::overload).using(Budget.SLOWDOWN));
            case CLOCK -> clocks(row);
            case DISK_ERRORS ->
                when(
                        !failingWrites.isEmpty(),
                        row.one(
                                "",
                                RARE,
                                failingWrites,
                                slot -> new NodeFault.DiskErrors(slot.node(), slot.at(), slot.lasts())));
            case DISK_FULL ->
                when(
                        !failingWrites.isEmpty(),
                        row.one(
                                "",
                                RARE,
                                failingWrites,
                                slot -> new NodeFault.DiskFull(slot.node(), slot.at(), slot.lasts())));
            case DISK_HANG ->
                List.of(row.one(
                        "", RARE, machines, slot -> new NodeFault.DiskHang(slot.node(), slot.at(), slot.lasts())));
            case RESTORE_BACKUP -> dataLoss(row, "", SlotFaults::oldBackup);
            case CORRUPT_DISK ->
                concat(
                        List.of(row.one(
                                "REFUSE",
                                RARE,
                                byRole,
                                slot -> SlotFaults.corruption(slot, DataFault.Recovery.REFUSE))),
                        dataLoss(row, "TRUNCATE", slot -> SlotFaults.corruption(slot, DataFault.Recovery.TRUNCATE)));
            case STALL -> List.of(row.one("", RARE, byRole, SlotFaults::stall));
            case BYZANTINE -> behaviours(row);
            case RESET_CONNECTION ->
                when(
                        hasConnections,
                        row.one(
                                "",
                                COMMON,
                                links(),
                                slot -> new NodeFault.ResetConnection(slot.node(), slot.at(), slot.peers())));
            case PARTITION -> replicas.size() < 2 ? List.of() : LinkVariants.partitions(row, cluster, byRole, links());
            case ISOLATE ->
                List.of(row.one(
                        "", FREQUENT, machines, slot -> new LinkFault.Isolate(slot.node(), slot.at(), slot.lasts())));
            case ONE_WAY -> LinkVariants.oneWay(row, links());
            case DEGRADE -> LinkVariants.degradations(row, machines, hasDatagrams);
            case DROP_MESSAGES ->
                when(
                        hasDatagrams,
                        row.many("", FREQUENT, concat(links(), all), slot -> SlotFaults.ofOneType(slot, true)));
            case DELAY_MESSAGES ->
                List.of(row.many("", FREQUENT, concat(links(), all), slot -> SlotFaults.ofOneType(slot, false)));
            case ROUND_PARTITIONS ->
                when(
                        deployment.survivedByzantine() > 0
                                && hasDatagrams()
                                && all.get(0).nodes().size() > 1,
                        row.one(
                                "",
                                COMMON,
                                wholeCluster(),
                                slot -> new LinkFault.RoundPartitions(
                                        slot.at(), slot.lasts(), all.get(0).nodes())));
            case TRIGGER -> List.of(row.many("", 3 * FREQUENT, wholeCluster(), this::trigger));
            case HEAL, ROLLING_RESTART -> List.of();
        };
    }

    /** Creates the variants of one kind. Their names begin with its name in scenario files. */
    record Row(FaultType type) {

        FaultVariant one(String detail, int weight, List<Target> targets, Function<Slot, Fault> generator) {
            return many(detail, weight, targets, generator.andThen(List::of));
        }

        FaultVariant many(String detail, int weight, List<Target> targets, Function<Slot, List<Fault>> generator) {
            String kind = type.key();
            return new FaultVariant(
                    detail.isEmpty() ? kind : kind + " (" + detail + ")",
                    type,
                    Budget.NONE,
                    weight,
                    targets,
                    generator);
        }
    }

    /** Returns each role with all its links, with its link to each other role, and with its link to a client. */
    private List<Target> links() {
        List<Target> links = new ArrayList<>(byRole);
        for (Target one : byRole) {
            concat(byRole, client).stream()
                    .filter(peer -> !peer.equals(one))
                    .map(one::towards)
                    .forEach(links::add);
        }
        return links;
    }

    /** Returns the target of a fault that selects its nodes itself. */
    private List<Target> wholeCluster() {
        return List.of(new Target(THE_CLUSTER, replicas.subList(0, 1), List.of()));
    }

    private List<FaultVariant> crashes(Row row, List<Target> machines) {
        List<Target> targets = deployment.protocol().survivesClientCrashes() ? concat(machines, client) : machines;
        return concat(
                DiskStalls.SURVIVABLE_FATES.stream()
                        .map(disk -> row.one(disk.name(), COMMON, targets, slot -> SlotFaults.crash(slot, disk)))
                        .toList(),
                dataLoss(row, "WIPE", slot -> SlotFaults.crash(slot, DiskFate.WIPE)));
    }

    private List<FaultVariant> slowdowns(Row row, List<Target> machines) {
        Function<Slot, Fault> cpu =
                slot -> new NodeFault.Slow(slot.node(), slot.at(), slot.lasts(), factor(slot, "cpu", 5), 1);
        Function<Slot, Fault> disk = slot -> {
            double factor = new DiskStalls(slot.times()).factor(slot.times().stalledWrite(slot.draw(), "write"));
            return new NodeFault.Slow(slot.node(), slot.at(), slot.lasts(), 1, factor);
        };
        return List.of(
                row.one("CPU", RARE, machines, cpu).using(Budget.SLOWDOWN),
                row.one("disk", FREQUENT, machines, disk).using(Budget.SLOWDOWN));
    }

    private Fault overload(Slot slot) {
        int count = 1 + (int) slot.draw().below("count", cluster.replicas());
        return new Fault.Overload(
                slot.at(), slot.lasts(), count, List.of(), factor(slot, "cpu", 5), factor(slot, "disk", 1));
    }

    private double factor(Slot slot, String purpose, double mild) {
        return Math.min(
                slot.times().maxSlowdown(cluster.replicas()), slot.draw().oneOf(purpose, List.of(mild, 500.0)));
    }

    private List<FaultVariant> clocks(Row row) {
        // drift matters most to a protocol whose guarantees depend on clocks
        int weight = trustsClocks ? FREQUENT : RARE;
        Stream<FaultVariant> alone = Stream.of(
                row.one("ahead", RARE, byRole, slot -> clock(slot, 1)),
                row.one("behind", RARE, byRole, slot -> clock(slot, -1)),
                row.many(
                        "drifting apart",
                        weight,
                        wholeCluster(),
                        slot -> ClockDriftGenerator.between(
                                slot.draw(),
                                deployment,
                                toleratedDrift,
                                Duration.ZERO,
                                slot.times().healAt())));
        return Stream.concat(alone, slowWhileIsolated(row))
                .map(variant -> variant.using(Budget.CLOCK_DRIFT))
                .toList();
    }

    /** Returns whether clocks may drift far enough for a lease to outlast the authority of its holder. */
    boolean testsLeases() {
        return trustsClocks && ClockDrift.slowestPartsPerMillion(toleratedDrift).isPresent();
    }

    /** Both faults must hit the holder of a lease at once, which independent ones seldom do. */
    private Stream<FaultVariant> slowWhileIsolated(Row row) {
        if (!testsLeases() || replicas.size() < 2 || !allowed.allows(FaultType.ISOLATE)) {
            return Stream.empty();
        }
        double drift = ClockDrift.slowestPartsPerMillion(toleratedDrift).orElseThrow();
        return Stream.of(row.many(
                "slow while isolated",
                FREQUENT,
                byRole.subList(0, 1),
                slot -> List.of(
                        new NodeFault.Clock(slot.node(), slot.at(), slot.lasts(), Duration.ZERO, drift),
                        new LinkFault.Isolate(slot.node(), slot.at(), slot.lasts()))));
    }

    private Fault clock(Slot slot, int sign) {
        return new NodeFault.Clock(
                slot.node(),
                slot.at(),
                slot.lasts(),
                slot.timeouts("step", HALF, 5).multipliedBy(sign),
                sign * ClockDrift.maxPartsPerMillion(toleratedDrift, 1));
    }

    private List<FaultVariant> dataLoss(Row row, String detail, Function<Slot, Fault> generator) {
        return when(
                deployment.survivesDataLoss(),
                row.one(detail, RARE, byId, generator).using(Budget.FAULTY_REPLICA));
    }

    private List<FaultVariant> behaviours(Row row) {
        if (deployment.survivedByzantine() == 0) {
            return List.of();
        }
        List<FaultVariant> variants = new ArrayList<>();
        for (ByzantineBehaviour behaviour : behaviours.all()) {
            boolean isStructural = behaviour.name().equals(StructuralMutation.NAME);
            boolean isGeneral = isStructural || behaviour.name().equals(behaviours.equivocation());
            Function<Slot, Fault> generator = slot -> new NodeFault.Byzantine(
                    slot.node(),
                    slot.at(),
                    slot.lasts(),
                    behaviour.name(),
                    isGeneral || slot.draw().happens("all messages", 0.8) ? 1 : HALF,
                    slot.peers());
            if (!behaviour.isForClients()) {
                // these stand for all the attacks that the protocol does not list
                int weight = isStructural
                        ? behaviours.generated().size()
                        : behaviours.generated().contains(behaviour) ? RARE : COMMON;
                variants.add(
                        row.one(behaviour.name(), weight, links(), generator).using(Budget.FAULTY_REPLICA));
            } else if (cluster.clients() > 1) {
                // a correct client remains, whose operations are checked
                List<Target> targets = concat(
                        client, byRole.stream().map(client.get(0)::towards).toList());
                variants.add(row.one(behaviour.name(), RARE, targets, generator).using(Budget.FAULTY_CLIENT));
            }
        }
        return variants;
    }

    private List<Fault> trigger(Slot slot) {
        if (slot.stepCounts().isEmpty()) {
            return List.of();
        }
        FaultPhase phase = new FaultPhase(cluster, 1, deployment.roles().names(), slot.times(), this);
        return new TriggerGenerator(
                        phase, slot.stepCounts(), new DiskStalls(slot.times(), new FaultPlan(slot.others())))
                .trigger(slot.draw(), slot.draw().happens("from the start", HALF) ? Duration.ZERO : slot.at()).stream()
                        .toList();
    }

    static List<FaultVariant> when(boolean applies, FaultVariant variant) {
        return applies ? List.of(variant) : List.of();
    }

    static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
