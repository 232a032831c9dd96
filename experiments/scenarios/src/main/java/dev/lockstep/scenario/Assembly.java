package dev.lockstep.scenario;

import com.google.common.collect.Comparators;
import dev.lockstep.data.HeapLimit;
import dev.lockstep.fault.Adversary;
import dev.lockstep.fault.CommonRoles;
import dev.lockstep.fault.FaultInjector;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.Hindrances;
import dev.lockstep.fault.Succession;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.CostModel;
import dev.lockstep.host.DiskModel;
import dev.lockstep.host.Host;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.host.Observer;
import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.measure.AdministrationLog;
import dev.lockstep.measure.Availability;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.Deadline;
import dev.lockstep.measure.LoadStep;
import dev.lockstep.measure.NodeFailureMeasure;
import dev.lockstep.measure.PeakRecovery;
import dev.lockstep.measure.StairsMeasure;
import dev.lockstep.measure.StaleReads;
import dev.lockstep.measure.StreamedLinearizability;
import dev.lockstep.measure.SuccessTimeline;
import dev.lockstep.network.ModeledNetwork;
import dev.lockstep.network.Topology;
import dev.lockstep.node.NodeFactory;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Milestones;
import dev.lockstep.protocol.Roles;
import dev.lockstep.workload.Administrator;
import dev.lockstep.workload.ManualOperations;
import dev.lockstep.workload.Peak;
import dev.lockstep.workload.Stairs;
import dev.lockstep.workload.WorkloadDriver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * All parts of one run but its host, made from a scenario and a seed. The host is told of the observers and the network,
 * gets the nodes, and is then handed to {@link #installOn}.
 */
final class Assembly {

    /** The kernel's table alone has four longs, a double and four references for each node, whatever the protocol. */
    private static final long MIN_BYTES_PER_NODE = 5 * Long.BYTES + 4 * Integer.BYTES;

    private static final Duration UNLIMITED = Duration.ofDays(3_650);

    private final Scenario scenario;
    private final long seed;
    private final Cluster cluster;
    private final Deployment<?> deployment;
    private final Roles roles;
    private final Succession succession;
    private final RoleTimeline roleTimeline;
    private final FaultPlan plannedFaults;
    private final List<ScheduledAction> administration;
    private final WorkloadDriver workload;
    private final @Nullable Milestones milestones;
    private final ClientMeasure clientMeasure;
    private final AdministrationLog administrationLog = new AdministrationLog();
    /** Only where there are faults: it takes memory for each second of the run. */
    private final @Nullable SuccessTimeline successes;

    private final @Nullable StairsMeasure stairs;

    private final Availability availability;
    private final @Nullable StreamedLinearizability streamedCheck;
    private final List<Measure> measures;
    private final ModeledNetwork network;
    private final Adversary adversary;
    private final Hindrances hindrances;
    private final AcknowledgedWrites acknowledgedWrites;
    private final @Nullable SharedCores cores;
    private @Nullable FaultInjector injector;
    private @Nullable Administrator administrator;
    private @Nullable Roles targets;

    /** Only in a {@link SteppedRun}. */
    private final @Nullable ManualOperations manualOperations;

    /** Whether a caller adds faults and operations during the run, so that any node may need any wrapper. */
    private final boolean isStepped;

    /** Takes on one replica, which gets the next id. */
    interface ReplicaAdder {

        void add(NodeFactory factory, CostModel costs, DiskModel disk);
    }

    /**
     * The parts of a run.
     *
     * @param measureFrom operations that were invoked before this time are not measured
     */
    Assembly(Scenario scenario, long seed, Duration measureFrom) {
        this(scenario, seed, measureFrom, false);
    }

    Assembly(Scenario scenario, long seed, Duration measureFrom, boolean isStepped) {
        this(scenario, seed, measureFrom, isStepped, true);
    }

    /** The parts of a run on real threads, which cannot be repeated. */
    static Assembly inRealTime(Scenario scenario, long seed, Duration measureFrom) {
        return new Assembly(scenario, seed, measureFrom, false, false);
    }

    private Assembly(Scenario scenario, long seed, Duration measureFrom, boolean isStepped, boolean isSimulated) {
        HeapLimit.require(
                "a run with nodes=" + scenario.nodes() + " and clients=" + scenario.clients(),
                MIN_BYTES_PER_NODE * scenario.cluster().size());
        this.isStepped = isStepped;
        this.scenario = scenario;
        this.seed = seed;
        this.cluster = scenario.cluster().withInitialRecords(scenario.initialRecords());
        this.deployment = scenario.deployment();
        this.roles = deployment.roles();
        this.succession = new Succession(roles);
        this.roleTimeline = new RoleTimeline(roles);
        this.adversary = Adversary.of(deployment.behaviours(), cluster);
        this.plannedFaults =
                FaultSetup.plan(scenario, roles.names(), adversary.behaviours(), deployment.survivedByzantine(), seed);
        this.hindrances = isStepped ? new Hindrances(cluster) : new Hindrances(plannedFaults, cluster);
        this.acknowledgedWrites = new AcknowledgedWrites(plannedFaults, GroupIds.of(scenario.groups(), cluster));
        this.administration = AdministrationSetup.plan(scenario, deployment, seed);
        this.workload = new WorkloadDriver(scenario.workload(), cluster, scenario.groups(), seed, runTime());
        this.manualOperations = isStepped ? new ManualOperations(workload) : null;
        this.milestones = cluster.clients() == 0 ? null : deployment.milestones();
        this.clientMeasure = new ClientMeasure(cluster, measureFrom, loadEnd(), milestones);
        this.successes = plannedFaults.faults().isEmpty() && !isStepped ? null : new SuccessTimeline();
        List<Long> steps = Stairs.bounds(scenario.workload(), scenario.duration());
        this.stairs = steps.isEmpty() || cluster.clients() == 0 ? null : new StairsMeasure(steps);
        this.availability = new Availability(
                cluster,
                scenario.groups(),
                this::regionOf,
                measureFrom,
                scenario.workload(),
                Objects.requireNonNullElse(scenario.deadline(), Deadline.DEFAULT));
        this.streamedCheck = isSimulated ? streamedCheckIfPossible() : null;
        this.measures = withOurs(deployment.measures());
        this.network = new ModeledNetwork(scenario.network(), cluster, seed);
        this.cores = scenario.process() == null ? null : new SharedCores(scenario.process(), scenario.nodes(), seed);
    }

    /** The cores that nodes share in virtual time, or null. */
    @Nullable
    SharedCores cores() {
        return cores;
    }

    /** When clients stop to invoke operations, or the run ends. */
    private Duration loadEnd() {
        Duration stop = scenario.workload().stop();
        return stop == null || stop.compareTo(runTime()) > 0 ? runTime() : stop;
    }

    /** The workload of a step test runs until the test ends, unless the user has set a duration. */
    private Duration runTime() {
        return isStepped && scenario.unset().contains("duration") ? UNLIMITED : scenario.duration();
    }

    private String regionOf(int node) {
        return scenario.network().topology() instanceof Topology.Regions regions ? regions.regionOf(node, cluster) : "";
    }

    /** The protocol's measures, availability, and those of stale reads, load peaks and failed nodes if there can be any. */
    private List<Measure> withOurs(List<Measure> measures) {
        List<Measure> all = new ArrayList<>(measures);
        // first, so that a protocol that reports one of these names keeps its own value
        all.add(0, availability);
        if (mayReadStale()) {
            all.add(1, streamedCheck == null ? new StaleReads(cluster.initialRecords()) : streamedCheck.staleReads());
        }
        List<Peak> peaks = Peak.of(scenario.workload(), scenario.duration());
        if (!peaks.isEmpty() && cluster.clients() > 0) {
            all.add(new PeakRecovery(peaks));
        }
        if (scenario.checks().meaningOfNodeFailures() == NodeFailures.CRASH) {
            all.add(new NodeFailureMeasure());
        }
        return all;
    }

    private @Nullable StreamedLinearizability streamedCheckIfPossible() {
        if (!scenario.checksLinearizability() || !deployment.usesBuiltInStore()) {
            return null;
        }
        return new StreamedLinearizability(
                cluster, deployment::writeOrder, deployment.executionOrder(), new RepeatedRun(scenario, seed));
    }

    /** The check of linearizability, if this run tries to prove it in one pass. */
    Optional<StreamedLinearizability> streamedCheck() {
        return Optional.ofNullable(streamedCheck);
    }

    /** Runs of a linearizable protocol do not pay for measuring staleness unless they check linearizability anyway. */
    private boolean mayReadStale() {
        return cluster.clients() > 0
                && deployment.protocol().servesReads()
                && (scenario.checksLinearizability() || !deployment.isLinearizable());
    }

    Scenario scenario() {
        return scenario;
    }

    long seed() {
        return seed;
    }

    Cluster cluster() {
        return cluster;
    }

    Roles roles() {
        return roles;
    }

    RoleTimeline roleTimeline() {
        return roleTimeline;
    }

    ModeledNetwork network() {
        return network;
    }

    Availability availability() {
        return availability;
    }

    AcknowledgedWrites acknowledgedWrites() {
        return acknowledgedWrites;
    }

    ClientMeasure clientMeasure() {
        return clientMeasure;
    }

    /** When operations succeeded, or null if the run has no faults. */
    @Nullable
    SuccessTimeline successes() {
        return successes;
    }

    /** What clients got on each step of a load in stairs; empty for other loads. */
    List<LoadStep> loadSteps() {
        return stairs == null ? List.of() : stairs.steps();
    }

    /** What became of administrative actions. */
    List<ActionOutcome> actionOutcomes() {
        return administrationLog.outcomes();
    }

    List<Measure> measures() {
        return measures;
    }

    /**
     * Names who must be told of all events, in this order.
     *
     * @param own those that belong to the run: what they throw is a defect of ours
     * @param underTest those that belong to the protocol, or look at what its clients say
     */
    void observers(Consumer<Observer> own, Consumer<Observer> underTest) {
        underTest.accept(roles);
        if (!roles.names().isEmpty()) {
            underTest.accept(succession);
            underTest.accept(roleTimeline);
        }
        own.accept(manualOperations == null ? workload : manualOperations);
        if (milestones != null) {
            underTest.accept(milestones);
        }
        underTest.accept(clientMeasure);
        own.accept(administrationLog);
        if (successes != null) {
            own.accept(successes);
            own.accept(hindrances);
        }
        if (acknowledgedWrites.isNeeded()) {
            own.accept(acknowledgedWrites);
        }
        if (stairs != null) {
            own.accept(stairs);
        }
        measures.forEach(underTest);
    }

    /** Whether an observer schedules actions, which must happen at the event that causes them. */
    boolean isActing(Observer observer) {
        return observer.equals(workload) || observer.equals(manualOperations) || observer.equals(hindrances);
    }

    /** Whether faults read this observer when they begin. */
    boolean followsRoles(Observer observer) {
        return observer.equals(roles) || observer.equals(succession) || observer.equals(roleTimeline);
    }

    /** Why {@link #healed} is empty. */
    String whyNotHealed() {
        if (isStepped) {
            return "a step test has no fault plan from which the healing time could be derived";
        }
        boolean isQuorumKnown = administration.isEmpty() && scenario.groups() == 1;
        return FaultTimes.whyNotHealed(plannedFaults, cluster, isQuorumKnown ? deployment.quorum() : 0);
    }

    /** When links, disks and CPUs have recovered from the faults that end by a given time; not before that time. */
    Duration settledAfter(Duration time) {
        return Comparators.max(
                FaultTimes.settledAfter(time, plannedFaults, network::settling),
                Slowdowns.completedAt(scenario, plannedFaults, time));
    }

    /** When all faults are over and nothing waits any longer because of one; empty if one never ends. */
    Optional<Duration> healed() {
        return healed(plannedFaults);
    }

    /** When all faults are over except the last one that cuts a single link; empty if there is no such fault. */
    Optional<Duration> healedExceptOneLink() {
        return FaultTimes.withoutLastLinkCut(plannedFaults).flatMap(this::healed);
    }

    private Optional<Duration> healed(FaultPlan faults) {
        if (isStepped) {
            return Optional.empty();
        }
        Duration settled = Comparators.max(
                FaultTimes.settled(faults, network::settling), Slowdowns.completedAt(scenario, faults, UNLIMITED));
        return FaultTimes.healed(
                        faults,
                        cluster,
                        deployment.survivedByzantine(),
                        deployment.recoversByReboot(),
                        deployment.needsNoQuorum())
                .map(healed -> healed.compareTo(settled) > 0 ? healed : settled);
    }

    /**
     * Adds all nodes: replicas first, then clients, which stand for many machines and cost nothing.
     *
     * @param isOneThread whether all replicas run on one thread, so that they can share one execution
     */
    void addNodes(boolean isOneThread, ReplicaAdder replicas, Consumer<NodeFactory> clients) {
        addNodes(isOneThread, (node, factory) -> factory, replicas, clients);
    }

    /**
     * Adds all nodes with a decorator around the protocol's own factories.
     *
     * @param innermost is given the id and factory of each node, before any wrapper for faults is added
     */
    void addNodes(
            boolean isOneThread,
            BiFunction<Integer, NodeFactory, NodeFactory> innermost,
            ReplicaAdder replicas,
            Consumer<NodeFactory> clients) {
        boolean areSharing = isOneThread && mayShareExecution();
        NodeFactory replicaFactory = areSharing ? deployment.replicasOfOneRun() : deployment.replica();
        DiskModel disk = scenario.disk().model();
        Map<Integer, ReplicaSettings> overridden = ReplicaSettings.ofOverridden(scenario);
        BitSet culprits = plannedFaults.nodesNeeding(FaultType.Wrapper.BYZANTINE, cluster);
        for (int replica = 0; replica < cluster.replicas(); replica++) {
            ReplicaSettings own = overridden.get(replica);
            NodeFactory plain = own == null ? replicaFactory : own.factory();
            NodeFactory factory =
                    asPlanned(culprits.get(replica), innermost.apply(replica, deployment.preloading(plain)));
            replicas.add(
                    hindrances.over(replica, factory),
                    own == null ? scenario.costs() : own.costs(),
                    own == null ? disk : own.disk().model());
        }
        for (int client = cluster.replicas(); client < cluster.size(); client++) {
            NodeFactory factory = asPlanned(culprits.get(client), innermost.apply(client, deployment.client()));
            clients.accept(hindrances.over(client, factory));
        }
    }

    /**
     * Sharing would hide a nondeterministic state machine from the check of linearizability. The built-in store is exempt, except
     * with {@code shuffleTies}: exploration sets that in half of its runs, and so tests both kinds of execution.
     */
    private boolean mayShareExecution() {
        return !scenario.checksLinearizability() || (deployment.usesBuiltInStore() && !scenario.shuffleTies());
    }

    /** A node that may become Byzantine passes its messages on to who would do so; others pay nothing for it. */
    private NodeFactory asPlanned(boolean isCulprit, NodeFactory factory) {
        return isCulprit || isStepped ? adversary.compromises().over(factory) : factory;
    }

    /** Schedules faults, workload and administration on a host that has all nodes. Called once, before the run begins. */
    void installOn(Host host) {
        installOn(host, node -> host);
    }

    /** As {@link #installOn(Host)}, with the host on which to schedule the operations of each client. */
    void installOn(Host host, IntFunction<Host> hostOfClient) {
        targets = new CommonRoles(succession, cluster.replicas() / scenario.groups(), host);
        hindrances.setGracefulReplicas(deployment.protocol().stopsGracefully() ? cluster.replicas() : 0);
        injector = FaultInjector.install(plannedFaults, cluster, targets, adversary, hindrances, network, host);
        workload.start(host, hostOfClient);
        administrator = new Administrator(cluster, host);
        administration.forEach(action -> administrator().schedule(action.at(), action.action()));
    }

    FaultInjector injector() {
        return Objects.requireNonNull(injector);
    }

    Administrator administrator() {
        return Objects.requireNonNull(administrator);
    }

    ManualOperations manualOperations() {
        return Objects.requireNonNull(manualOperations);
    }

    boolean isStepped() {
        return isStepped;
    }

    /** The roles that faults can target. */
    Roles targets() {
        return Objects.requireNonNull(targets);
    }

    /** The administrative actions of this run: those of the scenario and those drawn from the seed. */
    List<ScheduledAction> administration() {
        return administration;
    }

    /**
     * The faults of this run: those of the scenario and those drawn from the seed, with the ids of nodes in place of roles
     * for those that have begun.
     */
    FaultPlan resolvedFaults() {
        return injector == null ? plannedFaults : injector.resolvedPlan();
    }

    /** What became of each fault in a run that ended at this time. */
    FaultOutcomes faultOutcomes(long endNanos) {
        return FaultOutcomes.of(scenario, injector(), endNanos);
    }
}
