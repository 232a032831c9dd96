package dev.lockstep.scenario.checks;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Delivery;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.faults.ClockDrift;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import dev.lockstep.scenario.liveness.Environment;
import dev.lockstep.scenario.liveness.FaultTimes;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The assumptions under which a protocol's guarantees hold, applied to one scenario. Generators take their limits from
 * this class. The shrinker rejects a candidate that violates an assumption which its parent meets, because correct code
 * may fail such a run.
 */
@Internal
public final class FaultModel {

    /** A timeout must cover two round trips. */
    private static final int HOPS_PER_TIMEOUT = 4;

    /** The recovery time, in timeouts, that is allowed to a protocol without a liveness bound of its own. */
    private static final int TIMEOUTS_TO_RECOVER = 60;

    /** An assumption that a scenario may violate. Those from {@link #HEALING} on apply only if it checks liveness. */
    public enum Assumption {
        /** Clocks drift apart no faster than the options tolerate. */
        CLOCK_DRIFT,
        /** No more replicas are Byzantine than the protocol tolerates. */
        BYZANTINE_REPLICAS,
        /** A replica that loses synced data counts as Byzantine. */
        DURABLE_DISKS,
        /** Every fault ends. */
        HEALING,
        /** Network, CPUs and disks meet {@code checks.synchronousHop}. */
        SYNCHRONY,
        /** Timeouts are long compared with a hop. */
        TIMEOUTS,
        /** The offered load is below the capacity. */
        CAPACITY
    }

    private final Scenario scenario;
    private final Deployment<?> deployment;
    private final Environment environment;

    /** Creates the fault model of a scenario. Only its listed faults are examined, not {@code randomFaults}. */
    public FaultModel(Scenario scenario) {
        this.scenario = scenario;
        this.deployment = scenario.deployment();
        this.environment = new Environment(scenario);
    }

    public Scenario scenario() {
        return scenario;
    }

    public Environment environment() {
        return environment;
    }

    /** Returns the assumptions that the scenario violates. */
    public Set<Assumption> violated() {
        Set<Assumption> violated = EnumSet.allOf(Assumption.class);
        violated.removeIf(this::meets);
        return violated;
    }

    /**
     * Returns whether a variant of this scenario demands no more of the protocol, so that a failure of the variant is
     * also a bug.
     */
    public boolean admits(Scenario variant) {
        FaultModel other = new FaultModel(variant);
        return other.violated().stream().noneMatch(this::meets)
                && operations().containsAll(OperationKinds.usedBy(variant.workload()))
                && keepsDeclaredModel(variant)
                && (other.decidesDelivery() || !decidesDelivery())
                && addsNoCheck(other)
                && keepsDeadlinesAttainable(other);
    }

    /** Returns the operations that variants may use: those that are supported or already in use. */
    public Set<OperationKind> operations() {
        Set<OperationKind> kinds =
                OperationKinds.supported(deployment.protocol(), deployment.options(), scenario.workload());
        kinds.addAll(OperationKinds.usedBy(scenario.workload()));
        return kinds;
    }

    /** Returns whether the protocol's timeouts are at least this many hops long. */
    public boolean timeoutsCover(int hops) {
        return environment.hop().multipliedBy(hops).compareTo(shortestTimeout()) <= 0;
    }

    /**
     * Returns a generous, protocol-independent bound on the latency of operations after faults that healed at this
     * time.
     */
    public Duration recoveryBound(Duration healed) {
        return retryRound().multipliedBy(TIMEOUTS_TO_RECOVER).plus(healed);
    }

    private boolean meets(Assumption assumption) {
        Duration hop = scenario.checks().synchronousHop();
        boolean safetyOnly = hop == null && deadline().isEmpty();
        return switch (assumption) {
            case CLOCK_DRIFT -> isClockDriftTolerated();
            case BYZANTINE_REPLICAS -> byzantineReplicas() <= deployment.survivedByzantine();
            case DURABLE_DISKS ->
                replicasLosingData() == 0
                        || replicasLosingData() + byzantineReplicas() <= deployment.survivedByzantine();
            // checks.liveness determines by itself what the remaining faults excuse
            case HEALING ->
                (hop == null && scenario.checks().recovery() == null && watchdog() == null) || healed().isPresent();
            case SYNCHRONY ->
                hop == null
                        || environment
                                .synchronousHop()
                                .filter(actual -> actual.compareTo(hop) <= 0)
                                .isPresent();
            case TIMEOUTS -> safetyOnly || timeoutsCover(HOPS_PER_TIMEOUT);
            case CAPACITY -> safetyOnly || isWithinCapacity();
        };
    }

    /** Returns whether the offered load never exceeds what the cluster sustains without batching. */
    boolean isWithinCapacity() {
        // if keys decide the group, one group may get all operations
        int groups = scenario.routesByKey() ? 1 : scenario.groups();
        return peakRate(scenario.workload()) <= groups * environment.capacity();
    }

    /** A scenario may list faults outside its {@code faultModel}, but a variant must not add any. */
    private boolean keepsDeclaredModel(Scenario variant) {
        return scenario.faultModel() == null
                || (scenario.faultModel().equals(variant.faultModel())
                        && new AllowedFaults(variant).exceeding().size()
                                <= new AllowedFaults(scenario).exceeding().size());
    }

    /** A shorter run could show a loss only by being repeated, and its explanation would end too early. */
    private boolean decidesDelivery() {
        Duration needed = ApplicationChecks.timeToDecide(scenario, deployment);
        return needed.isZero()
                || healed().filter(time -> time.plus(needed).compareTo(scenario.duration()) <= 0)
                        .isPresent();
    }

    private boolean addsNoCheck(FaultModel other) {
        Checks before = scenario.checks();
        Checks after = other.scenario.checks();
        Duration watchdog = other.watchdog();
        return (before.invariants() || !after.invariants())
                && (watchdog == null || (before.watchdog() != null && watchdog.compareTo(before.watchdog()) >= 0));
    }

    /**
     * Returns whether a variant can still meet its deadlines. A fixed deadline does not scale with the timeouts, the
     * environment or the faults, so these must not outgrow it.
     */
    private boolean keepsDeadlinesAttainable(FaultModel other) {
        Optional<Duration> deadline = other.deadline();
        if (deadline.isEmpty()) {
            return true;
        }
        boolean noSlower = (other.retryRound().compareTo(retryRound()) <= 0
                        && other.shortestTimeout().compareTo(shortestTimeout()) <= 0)
                || other.recoveryBound(Duration.ZERO).compareTo(deadline.get()) <= 0;
        if (other.watchdog() == null) {
            return noSlower;
        }
        // the watchdog also runs during faults, so these must not last longer, and permanent ones must leave at least
        // as many replicas
        Duration end = scenario.duration();
        return noSlower
                && other.healed().orElse(end).compareTo(healed().orElse(end)) <= 0
                && (other.healed().isPresent() || other.scenario.nodes() >= scenario.nodes());
    }

    /** Returns the shortest of the {@link ProtocolTimeouts}. */
    public Duration shortestTimeout() {
        return Collections.min(ProtocolTimeouts.of(deployment));
    }

    /** Returns the longest timeout plus one hop. */
    public Duration retryRound() {
        return Collections.max(ProtocolTimeouts.of(deployment)).plus(environment.hop());
    }

    private Optional<Duration> deadline() {
        Liveness liveness = scenario.checks().liveness();
        Delivery delivery = scenario.checks().delivery();
        return Stream.of(
                        scenario.checks().recovery(),
                        watchdog(),
                        liveness == null ? null : liveness.within(),
                        delivery == null ? null : delivery.within())
                .filter(Objects::nonNull)
                .min(Duration::compareTo);
    }

    /** Returns the watchdog's limit, or null if it is disabled or cannot expire within the run. */
    private @Nullable Duration watchdog() {
        Duration limit = scenario.checks().watchdog();
        return limit != null && limit.compareTo(scenario.duration()) < 0 ? limit : null;
    }

    private Optional<Duration> healed() {
        return FaultTimes.healed(
                scenario.listedFaults(), scenario.cluster(), Integer.MAX_VALUE, false, deployment.needsNoQuorum());
    }

    private long byzantineReplicas() {
        return FaultTimes.byzantineReplicas(scenario.listedFaults(), scenario.cluster(), deployment.recoversByReboot());
    }

    private long replicasLosingData() {
        return ofReplicas(NodeFault.class).stream()
                .filter(FaultType::mayLoseSyncedData)
                .map(NodeFault::node)
                .distinct()
                .count();
    }

    /** Compares clocks only within a group. A fault that targets a machine may affect any group. */
    private boolean isClockDriftTolerated() {
        GroupIds groups = GroupIds.of(scenario.groups(), scenario.cluster());
        List<NodeFault.Clock> ofMachines = new ArrayList<>();
        Map<Integer, List<NodeFault.Clock>> byGroup = new TreeMap<>(Map.of(0, new ArrayList<>()));
        for (NodeFault.Clock clock : ofReplicas(NodeFault.Clock.class)) {
            NodeTarget target = clock.node();
            if (MachineTargets.isMachine(target)) {
                ofMachines.add(clock);
            } else {
                int group = target.isRole() ? GroupRole.of(target).group() : groups.groupOf(target.id());
                byGroup.computeIfAbsent(group, _ -> new ArrayList<>()).add(clock);
            }
        }
        FaultPlan plan = worstCase();
        int replicas = groups.one().replicas();
        return byGroup.values().stream()
                .map(own -> Stream.concat(own.stream(), ofMachines.stream()).toList())
                .allMatch(clocks -> ClockDrift.excess(
                                clocks, plan, scenario.duration(), replicas, ClockDrift.tolerated(scenario))
                        .isEmpty());
    }

    /**
     * Returns whether the protocol's guarantees depend on clock rates. The default bound only limits generated faults,
     * and a bound of 1 means that there is none.
     */
    public static boolean boundsClockDrift(Scenario scenario) {
        Deployment<?> deployment = scenario.deployment();
        return deployment.toleratedClockDrift() < 1
                && deployment.capabilities().declares().clockDrift();
    }

    /**
     * Returns the plan plus the clock faults and data losses that its triggers may inject. Each of those may hit a
     * different node if it targets a role, and a clock fault may be active at any time in the span of its trigger.
     */
    private FaultPlan worstCase() {
        List<Fault> all = new ArrayList<>(scenario.listedFaults().faults());
        for (Fault trigger : List.copyOf(all)) {
            for (Fault fault : FaultType.handler(trigger).mayInject(trigger)) {
                if (fault instanceof NodeFault.Clock clock) {
                    all.add(new NodeFault.Clock(
                            clock.node(),
                            trigger.at(),
                            FaultType.span(trigger),
                            clock.step(),
                            clock.driftPartsPerMillion()));
                } else if (FaultType.mayLoseSyncedData(fault)) {
                    all.add(fault.aimed(node -> node.isRole() ? NodeTarget.role("victim " + all.size()) : node));
                }
            }
        }
        return new FaultPlan(all);
    }

    private <F extends NodeFault> List<F> ofReplicas(Class<F> type) {
        return worstCase().faults().stream()
                .filter(type::isInstance)
                .map(type::cast)
                .filter(fault -> fault.node().isRole() || fault.node().id() < scenario.nodes())
                .toList();
    }

    /**
     * Returns the highest offered load in operations per second. It is zero for closed loops, which slow down with the
     * system, and for traces, which are never generated.
     */
    public static double peakRate(Workload workload) {
        if (workload instanceof Renewals renewals && renewals.load() != null) {
            return peakRate(renewals.load());
        }
        if (workload instanceof Phases phases) {
            return phases.phases().stream()
                    .mapToDouble(FaultModel::peakRate)
                    .max()
                    .orElse(0);
        }
        return workload instanceof OpenLoop open
                ? open.rate().pieces().stream()
                        .mapToDouble(piece -> Math.max(piece.from(), piece.to()))
                        .max()
                        .orElse(0)
                : 0;
    }
}
