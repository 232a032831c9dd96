package dev.lockstep.scenario;

import com.google.common.base.Suppliers;
import com.google.common.collect.Comparators;
import dev.lockstep.check.Invariant;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.NodeFailures;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.ClientStarvation;
import dev.lockstep.measure.GroupNodes;
import dev.lockstep.measure.LivenessGuarantees;
import dev.lockstep.measure.ProgressLimits;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.BitSet;
import java.util.Collections;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sets up the check {@code progress} for one run, with limits that follow from the protocol's timeouts and the environment. */
final class ProgressCheck implements ProgressLimits {

    /** A round is the protocol's longest timeout and a hop. */
    private static final int ROUNDS_TO_STARVE = 10;

    private static final int ROUNDS_TO_SUSPECT = 2;
    private static final Duration MIN_SUSPICIOUS = Duration.ofSeconds(1);

    /** From the request to the response, as in a three-phase agreement. */
    private static final int HOPS_PER_ATTEMPT = 6;

    /** Longer than any run, and short enough to add to a time. */
    private static final Duration UNLIMITED = Duration.ofDays(36_500);

    private final Assembly assembly;
    private final Scenario scenario;
    private final Deployment<?> deployment;
    private final GroupIds groups;
    private final Duration watchdog;
    private final @Nullable Set<OperationKind> declared;
    private final boolean servesReads;
    private final boolean isClosedLoop;

    /** These sample distributions, which most runs never need. */
    private final Supplier<Environment> environment;

    private final Supplier<Duration> round = Suppliers.memoize(this::round);

    private final Supplier<Duration> limit = Suppliers.memoize(this::deriveLimit);

    private @Nullable Simulation simulation;

    ProgressCheck(Assembly assembly, Duration watchdog) {
        this.assembly = assembly;
        this.scenario = assembly.scenario();
        this.deployment = scenario.deployment();
        this.groups = GroupIds.of(scenario.groups(), assembly.cluster());
        this.watchdog = watchdog;
        this.declared = OperationKinds.declared(deployment.protocol(), deployment.options());
        this.servesReads = deployment.protocol().servesReads();
        this.isClosedLoop = !scenario.workload().isOpen();
        this.environment = Suppliers.memoize(() -> new Environment(scenario));
    }

    /** Creates the check. */
    Invariant invariant() {
        int quorum = deployment.quorum();
        return groups.perGroup(group -> new Watchdog(
                groups.one(),
                watchdog,
                quorum,
                deployment.quorumRule(),
                node -> groups.groupOf(node) == group ? groups.within(node) : -1,
                scenario.clients() == 0 ? null : new ClientStarvation(nodesOf(group), guarantees(), this)));
    }

    private GroupNodes nodesOf(int group) {
        return new GroupNodes(
                groups.all(), groups.one(), node -> groups.inRun(group, node), node -> groups.groupOf(node) == group);
    }

    /** The protocol's rules follow every event, so a run in which every node stays healthy does without them. */
    private LivenessGuarantees guarantees() {
        boolean staysHealthy = assembly.resolvedFaults().faults().isEmpty()
                && assembly.administration().isEmpty()
                && scenario.checks().meaningOfNodeFailures() == NodeFailures.VIOLATION
                && !assembly.isStepped();
        LivenessGuarantees guarantees = deployment.guarantees();
        if (ReplicaSettings.differInOptions(scenario)) {
            return guarantees.withoutRules().toleratingNothing();
        }
        return staysHealthy ? guarantees.withoutRules() : guarantees;
    }

    /** Names the simulation whose queues show overload. */
    void watch(Simulation watched) {
        simulation = watched;
    }

    @Override
    public Duration limit() {
        return limit.get();
    }

    private Duration deriveLimit() {
        double seconds = ROUNDS_TO_STARVE * round.get().toNanos() / 1e9 / deliveryProbability();
        Duration rounds = Duration.ofSeconds((long) Math.ceil(Math.min(seconds, UNLIMITED.toSeconds())));
        Duration derived =
                Comparators.max(MIN_LIMIT, rounds.plus(environment.get().lossRecovery()));
        return scenario.checks().hasSetWatchdog() ? Comparators.max(derived, watchdog) : derived;
    }

    @Override
    public Duration recoveryBound(Duration since) {
        try {
            Duration bound = deployment.livenessBound(
                    new Synchrony(since, environment.get().hop()));
            return bound == null ? Duration.ZERO : Comparators.min(bound, UNLIMITED);
        } catch (IllegalArgumentException noBoundWithTheseOptions) {
            return Duration.ZERO;
        } catch (ArithmeticException overflow) {
            return UNLIMITED;
        }
    }

    /** Any duration among the options counts as a timeout unless the protocol declares them, so that guess is capped. */
    private Duration round() {
        Duration timeout = Collections.max(FaultModel.timeouts(deployment));
        for (ReplicaSettings replica : ReplicaSettings.ofOverridden(scenario).values()) {
            for (Deployment<?> other : replica.deployments().values()) {
                timeout = Comparators.max(timeout, Collections.max(FaultModel.timeouts(other)));
            }
        }
        Duration cap = deployment.timeouts().isEmpty() ? watchdog.dividedBy(ROUNDS_TO_STARVE) : Duration.ofDays(1);
        return Comparators.min(timeout, cap).plus(environment.get().hop());
    }

    @Override
    public Duration suspicious() {
        return Comparators.max(MIN_SUSPICIOUS, round.get().multipliedBy(ROUNDS_TO_SUSPECT));
    }

    @Override
    public Duration settledAfter(Duration time) {
        return assembly.settledAfter(time);
    }

    @Override
    public double deliveryProbability() {
        return StrictMath.pow(1 - Environment.loss(scenario.network()), HOPS_PER_ATTEMPT);
    }

    @Override
    public boolean isClosedLoop() {
        return isClosedLoop;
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
    public @Nullable String overload(GroupNodes group, BitSet faulty, long fromNanos, long untilNanos) {
        Simulation host = simulation;
        if (host == null) {
            boolean isLight = !isClosedLoop && new FaultModel(scenario).isWithinCapacity();
            return !isLight && assembly.clientMeasure().counts().succeeded() > 0
                    ? "overload cannot be ruled out on real threads"
                    : null;
        }
        long usualNanos =
                environment.get().hop().minus(environment.get().delay()).toNanos();
        return new Overload(assembly, host, group, fromNanos, untilNanos).describe(faulty, usualNanos);
    }
}
