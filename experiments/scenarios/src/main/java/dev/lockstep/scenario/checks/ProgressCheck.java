package dev.lockstep.scenario.checks;

import com.google.common.base.Suppliers;
import dev.lockstep.check.Invariant;
import dev.lockstep.data.Comparators;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.Quorum;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.measure.waits.AnySuccess;
import dev.lockstep.measure.waits.Backlog;
import dev.lockstep.measure.waits.ClientStarvation;
import dev.lockstep.measure.waits.GroupNodes;
import dev.lockstep.measure.waits.LivenessGuarantees;
import dev.lockstep.measure.waits.ProgressLimits;
import dev.lockstep.measure.waits.UnservedInterval;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import dev.lockstep.workload.OperationKinds;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the {@code progress} check of one run, with limits that derive from the protocol's timeouts and the
 * environment.
 */
final class ProgressCheck implements ProgressLimits {

    private static final int ROUNDS_TO_SUSPECT = 2;
    private static final Duration MIN_SUSPICIOUS = Duration.ofSeconds(1);

    /** Longer than any run, but short enough to add to a time without overflow. */
    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    private final CheckedRun run;
    private final Scenario scenario;
    private final Deployment<?> deployment;
    private final GroupIds groups;
    private final Duration watchdog;
    private final MachineSaturation saturation;
    private final List<Watchdog> watchdogs = new ArrayList<>();
    private final List<ClientStarvation> starvations = new ArrayList<>();
    private final Map<UnservedInterval, OverloadDetector> detectors = new LinkedHashMap<>();
    private final AnySuccess anySuccess = new AnySuccess();
    private final @Nullable Set<OperationKind> declared;
    private final boolean servesReads;
    private final boolean isClosedLoop;

    /** Lazy, because it samples distributions, which most runs never need. */
    private final Supplier<Timeouts> timeouts;

    private final Invariant invariant;
    private @Nullable Simulation simulation;
    private boolean isStoppedEarly;
    private final GuestLoad guestLoad = new GuestLoad();

    /** Known once the nodes have started. A simulation with guests runs on one thread. */
    private final Supplier<Boolean> hasGuests =
            Suppliers.memoize(() -> simulation != null && simulation.hooks().dependsOnJdk());

    ProgressCheck(CheckedRun run, Duration watchdog, MachineSaturation saturation) {
        this.run = run;
        this.saturation = saturation;
        this.scenario = run.scenario();
        this.deployment = scenario.deployment();
        this.groups = GroupIds.of(scenario.groups(), run.cluster());
        this.watchdog = watchdog;
        this.declared = OperationKinds.declared(deployment.protocol(), deployment.options());
        this.servesReads = deployment.protocol().servesReads();
        this.isClosedLoop = !scenario.workload().isOpen();
        this.timeouts = Suppliers.memoize(() -> new Timeouts(scenario, watchdog));
        this.invariant = watchdogPerGroup();
    }

    Invariant invariant() {
        return invariant;
    }

    private Invariant watchdogPerGroup() {
        boolean mayThrottle = ThrottleGuard.isNeeded(scenario);
        return groups.perGroup(group -> {
            Watchdog check = watchdogOf(group);
            check.excuseThrottling(nowNanos -> recentlyThrottled(group, nowNanos));
            watchdogs.add(check);
            // a starved client is reported at the end, with the period for which it has already consulted overload()
            return saturation.guard(
                    ThrottleGuard.wrapIf(mayThrottle, check, watchdog),
                    group,
                    watchdog,
                    violation -> violation.facts().occurredNanos() == null);
        });
    }

    private BitSet recentlyThrottled(int group, long nowNanos) {
        BitSet nodes = new BitSet();
        for (int node = 0; node < groups.one().size(); node++) {
            nodes.set(
                    node,
                    nowNanos - run.network().lastThrottledNanos(groups.inRun(group, node), nowNanos)
                            <= watchdog.toNanos());
        }
        return nodes;
    }

    /** Returns the check of each group. */
    List<Watchdog> watchdogs() {
        return List.copyOf(watchdogs);
    }

    private Watchdog watchdogOf(int group) {
        Quorum quorum = deployment.newQuorum();
        return new Watchdog(
                groups.one(),
                watchdog,
                staysHealthy() && deployment.usesBuiltInStore() ? quorum.withoutRule() : quorum,
                node -> groups.groupOf(node) == group ? groups.within(node) : -1,
                scenario.clients() == 0 ? null : starvationOf(group),
                anySuccess);
    }

    private ClientStarvation starvationOf(int group) {
        ClientStarvation check = new ClientStarvation(nodesOf(group), guarantees(), this);
        starvations.add(check);
        return check;
    }

    private GroupNodes nodesOf(int group) {
        return new GroupNodes(
                groups.all(), groups.one(), node -> groups.inRun(group, node), node -> groups.groupOf(node) == group);
    }

    /**
     * Returns the protocol's liveness guarantees. Its rules process every event, so they are omitted if every node
     * stays healthy.
     */
    private LivenessGuarantees guarantees() {

        LivenessGuarantees guarantees = deployment.guarantees();
        if (ReplicaSettings.differInOptions(scenario)) {
            return guarantees.withoutRules().toleratingNothing();
        }
        return staysHealthy() ? guarantees.withoutRules() : guarantees;
    }

    private boolean staysHealthy() {
        return run.plan().faults().faults().isEmpty()
                && run.plan().administration().isEmpty()
                && scenario.controllers() == null
                && !scenario.toleratesExits()
                && !run.isStepped();
    }

    /** Sets the simulation whose queues are read to detect overload. */
    void watch(Simulation watched) {
        simulation = watched;
    }

    @Override
    public Duration limit() {
        return timeouts.get().limit;
    }

    @Override
    public Duration recoveryBound(Duration since) {
        try {
            Duration bound = deployment.livenessBound(
                    new Synchrony(since, timeouts.get().environment.hop()));
            return bound == null ? Duration.ZERO : Comparators.min(bound, UNLIMITED);
        } catch (IllegalArgumentException noBoundWithTheseOptions) {
            return Duration.ZERO;
        } catch (ArithmeticException overflow) {
            return UNLIMITED;
        }
    }

    @Override
    public Duration suspicious() {
        return Comparators.max(MIN_SUSPICIOUS, timeouts.get().round.multipliedBy(ROUNDS_TO_SUSPECT));
    }

    @Override
    public Duration promptFailure() {
        return timeouts.get().round.minus(timeouts.get().environment.hop()).dividedBy(2);
    }

    /** The usual limit applies if the user has chosen it or stopped the run, or if the run will be long enough to reach it. */
    @Override
    public Duration rejectionLimit() {
        if (isStoppedEarly
                || scenario.checks().hasSetWatchdog()
                || scenario.checks().liveness() != null
                || canBeProlonged()) {
            return limit();
        }
        Duration startUp = Collections.max(List.of(MIN_LIMIT.dividedBy(2), suspicious(), recoveryBound(Duration.ZERO)));
        return Comparators.min(startUp, limit());
    }

    /** Returns whether the run has ended during a wait that began before this time, and that a longer run would decide. */
    boolean needsLongerRun(Duration before) {
        long endNanos = simulation == null ? 0 : simulation.nowNanos();
        if (!canBeProlonged()) {
            return false;
        }
        boolean willHeal = ProlongedRuns.endsFaults(scenario, run.plan().faults());
        return starvations.stream().anyMatch(check -> check.hasOpenWait(before.toNanos(), endNanos, willHeal));
    }

    void stoppedEarly() {
        isStoppedEarly = true;
    }

    private static boolean isEndless(Workload workload) {
        return workload instanceof Phases all
                ? all.phases().stream().anyMatch(ProgressCheck::isEndless)
                : workload.stop() == null && !(workload instanceof Trace || workload instanceof Script);
    }

    /** Only guests are prolonged: their timeouts are long compared with their runs. */
    private boolean canBeProlonged() {
        return hasGuests.get()
                && !run.isStepped()
                && isEndless(scenario.workload())
                && scenario.controllers() == null
                && scenario.checks().liveness() == null
                && !scenario.checks().hasSetWatchdog();
    }

    @Override
    public void sampleLoad() {
        if (simulation != null && hasGuests.get()) {
            guestLoad.sample(simulation, run.network(), run.cluster());
        }
    }

    @Override
    public Duration settledAfter(Duration time) {
        return run.healing().settledAfter(time);
    }

    @Override
    public double deliveryProbability() {
        return Timeouts.deliveryProbability(scenario);
    }

    @Override
    public boolean isClosedLoop() {
        return isClosedLoop;
    }

    @Override
    public boolean shedsLoad() {
        return deployment.backlogOrder() == Backlog.Order.ANY;
    }

    @Override
    public boolean survivesAdministration() {
        return deployment.survivesAdministration();
    }

    @Override
    public @Nullable Boolean supports(OperationKind kind) {
        if (kind == OperationKind.GET && !servesReads) {
            return false;
        } else if (declared != null) {
            return declared.contains(kind);
        }
        return kind == OperationKind.PUT ? Boolean.TRUE : null;
    }

    @Override
    public @Nullable String overload(UnservedInterval interval, BitSet faulty, long endNanos) {
        Simulation host = simulation;
        if (host == null) {
            boolean isLight = !isClosedLoop && new FaultModel(scenario).isWithinCapacity();
            return !isLight && run.succeededOperations() > 0 ? "overload cannot be ruled out on real threads" : null;
        }
        String saturated = saturation(interval);
        if (saturated == null) {
            saturated =
                    guestLoad.describe(interval, faulty, timeouts.get().round.toNanos());
        }
        if (saturated != null) {
            return saturated;
        }
        long normalNanos = timeouts.get()
                .environment
                .hop()
                .minus(timeouts.get().environment.delay())
                .toNanos();
        if (!detectors.containsKey(interval)) {
            detectOverload(host, interval, endNanos);
        }
        return Objects.requireNonNull(detectors.get(interval)).describe(faulty, normalNanos);
    }

    private @Nullable String saturation(UnservedInterval interval) {
        int group = groups.groupOf(interval.group().idInRun().applyAsInt(0));
        return saturation.describe(group, interval.fromNanos(), interval.untilNanos());
    }

    /** Creates the detectors of all starved groups at once, so that they share one repetition of the run. */
    private void detectOverload(Simulation host, UnservedInterval requested, long endNanos) {
        detectors.clear();
        Stream.concat(Stream.of(requested), starvations.stream().flatMap(check -> check.conclude(endNanos).stream()))
                .forEach(interval -> detectors.put(interval, new OverloadDetector(run, host, interval)));
        OverloadDetector.refine(detectors.values(), run, host);
    }

    /** Returns how long a client may go unserved in any run of a scenario. */
    static Duration starvationLimit(Scenario scenario, Duration watchdog) {
        return new Timeouts(scenario, watchdog).limit;
    }

    /** The time limits that follow from the scenario alone. */
    private static final class Timeouts {

        private static final int ROUNDS_TO_STARVE = 10;

        /** The number of hops from a request to its response, as in a three-phase agreement. */
        private static final int HOPS_PER_ATTEMPT = 6;

        final Environment environment;

        /** The protocol's longest timeout plus one hop. */
        final Duration round;

        final Duration limit;

        Timeouts(Scenario scenario, Duration watchdog) {
            environment = new Environment(scenario);
            round = longestTimeout(scenario, watchdog).plus(environment.hop());
            double seconds = ROUNDS_TO_STARVE * round.toNanos() / 1e9 / deliveryProbability(scenario);
            Duration rounds = Duration.ofSeconds((long) Math.ceil(Math.min(seconds, UNLIMITED.toSeconds())));
            Duration derived = Comparators.max(MIN_LIMIT, rounds.plus(environment.lossRecovery()));
            limit = scenario.checks().hasSetWatchdog() ? Comparators.max(derived, watchdog) : derived;
        }

        static double deliveryProbability(Scenario scenario) {
            return StrictMath.pow(1 - Environment.loss(scenario.network()), HOPS_PER_ATTEMPT);
        }

        /** If the protocol declares no timeouts, every duration in its options counts as one, so that guess is capped. */
        private static Duration longestTimeout(Scenario scenario, Duration watchdog) {
            Deployment<?> deployment = scenario.deployment();
            Duration timeout = Collections.max(ProtocolTimeouts.of(deployment));
            for (ReplicaSettings replica :
                    ReplicaSettings.ofOverridden(scenario).values()) {
                for (Deployment<?> other : replica.deployments().values()) {
                    timeout = Comparators.max(timeout, Collections.max(ProtocolTimeouts.of(other)));
                }
            }
            Duration cap = deployment.timeouts().isEmpty() ? watchdog.dividedBy(ROUNDS_TO_STARVE) : Duration.ofDays(1);
            return Comparators.min(timeout, cap);
        }
    }
}
