package dev.lockstep.scenario.liveness;

import com.google.common.base.Suppliers;
import dev.lockstep.data.Comparators;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.LinkFault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.measure.waits.ProgressLimits;
import dev.lockstep.protocol.OperationKind;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.protocol.TimeBounds;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.faults.ProtocolTimeouts;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.Collections;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The limits of the liveness checks, which derive from the protocol's timeouts and the environment. */
public final class ScenarioLimits implements ProgressLimits {

    /** The hops that one operation may take. */
    private static final int HOPS_PER_OPERATION = 10;

    private static final Duration SLIGHT_CLOCK_STEP = Duration.ofMillis(100);
    private static final double SLIGHT_DRIFT_PARTS_PER_MILLION = 1_000;

    /** A delay is slight if it is shorter than the reaction time divided by this. */
    private static final int SLIGHT_DELAYS_PER_REACTION = 50;

    private final Scenario scenario;
    private final Deployment<?> deployment;
    private final UnaryOperator<Duration> settling;
    private final @Nullable Set<OperationKind> declared;
    private final boolean rejectsRequests;

    // lazy, because they sample distributions, which most runs never need
    private final Supplier<Timeouts> timeouts;
    private final Supplier<Timeouts> worstCase;
    private final Supplier<Double> loss;

    /**
     * Creates the limits of a scenario.
     *
     * @param settling implements {@link #settledAfter}
     */
    public ScenarioLimits(Scenario scenario, Deployment<?> deployment, UnaryOperator<Duration> settling) {
        this.scenario = scenario;
        this.deployment = deployment;
        this.settling = settling;
        this.declared = OperationKinds.declared(deployment.protocol(), deployment.options());
        this.rejectsRequests = deployment.rejectsRequests();
        this.timeouts =
                Suppliers.memoize(() -> new Timeouts(scenario, deployment, Environment.withSampledModel(scenario)));
        this.worstCase = scenario.network().model() == null
                ? timeouts
                : Suppliers.memoize(() -> new Timeouts(scenario, deployment, new Environment(scenario)));
        this.loss = Suppliers.memoize(() -> Environment.loss(scenario.network()));
    }

    @Override
    public Duration limit() {
        return timeouts.get().limit;
    }

    @Override
    public Duration worstCaseLimit() {
        return Comparators.max(limit(), worstCase.get().limit);
    }

    @Override
    public Duration calmLimit() {
        return Comparators.max(limit(), worstCase.get().lossless);
    }

    @Override
    public Optional<Duration> chosenLimit() {
        return Optional.ofNullable(
                scenario.checks().hasSetWatchdog() ? scenario.checks().watchdog() : null);
    }

    @Override
    public Duration recoveryBound(Duration since) {
        try {
            Duration bound = deployment.livenessBound(
                    new Synchrony(since, worstCase.get().environment.hop()));
            return bound == null ? Duration.ZERO : TimeBounds.saturated(bound);
        } catch (IllegalArgumentException noBoundWithTheseOptions) {
            return Duration.ZERO;
        } catch (ArithmeticException overflow) {
            return TimeBounds.UNLIMITED;
        }
    }

    @Override
    public Duration reactionTime() {
        return timeouts.get().reaction;
    }

    @Override
    public Duration settledAfter(Duration time) {
        return settling.apply(time);
    }

    @Override
    public boolean isSlight(Fault fault) {
        if (fault instanceof NodeFault.Clock clock) {
            return clock.step().abs().compareTo(SLIGHT_CLOCK_STEP) <= 0
                    && Math.abs(clock.driftPartsPerMillion()) <= SLIGHT_DRIFT_PARTS_PER_MILLION;
        } else if (fault instanceof NodeFault.Slow slow) {
            // if it saturates the node, that is a disturbance of its own
            double added = Math.max(slow.cpuFactor(), slow.diskFactor()) - 1;
            return isSlightDelay(
                    added * (double) timeouts.get().environment.hop().toNanos());
        }
        return fault instanceof LinkFault.Degrade links
                && links.loss() + links.corrupt() == 0
                && links.bandwidth() == null
                && isSlightDelay(
                        (double) timeouts.get().environment.addedDelay(fault).toNanos());
    }

    private boolean isSlightDelay(double nanos) {
        return nanos * SLIGHT_DELAYS_PER_REACTION < (double) reactionTime().toNanos();
    }

    @Override
    public double loss() {
        return loss.get();
    }

    @Override
    public boolean rejectsRequests() {
        return rejectsRequests;
    }

    @Override
    public @Nullable Boolean supports(OperationKind kind) {
        if (kind == OperationKind.GET && !deployment.protocol().servesReads()) {
            return false;
        } else if (declared != null) {
            return declared.contains(kind);
        }
        return kind == OperationKind.PUT ? Boolean.TRUE : null;
    }

    @Override
    public @Nullable String whyActionsMayStopService() {
        return deployment.survivesAdministration()
                ? null
                : "these options guarantee no bound after an administrative action";
    }

    @Override
    public @Nullable String whyClientsMayGiveUp(boolean wasAdministered, boolean mustAllSucceed) {
        if (deployment
                .giveUpAfter()
                .filter(limit -> limit.dividedBy(HOPS_PER_OPERATION)
                                .compareTo(worstCase.get().environment.hop())
                        < 0)
                .isPresent()) {
            return deployment.giveUpOption() + " is shorter than an operation may take on this network";
        } else if (!mustAllSucceed || !deployment.clientsGiveUp()) {
            return null;
        }
        return wasAdministered
                ? "an administrative action may have interrupted the server of its client"
                : deployment.whyClientsMayTimeOut();
    }

    /**
     * The time limits that follow from the scenario alone. A <i>round</i> is the protocol's longest timeout plus one hop: the time to
     * deliver a message, handle it and sync. The limit is ten rounds divided by (1 − loss)⁶, the probability that all messages of one
     * attempt arrive, plus the time for retransmissions.
     */
    private static final class Timeouts {

        private static final int ROUNDS_TO_STARVE = 10;
        private static final int ROUNDS_TO_REACT = 2;
        private static final Duration MIN_REACTION = Duration.ofSeconds(1);

        /** The number of hops from a request to its response, as in a three-phase agreement. */
        private static final int HOPS_PER_ATTEMPT = 6;

        final Environment environment;
        final Duration reaction;
        final Duration limit;
        final Duration lossless;

        Timeouts(Scenario scenario, Deployment<?> deployment, Environment environment) {
            Duration watchdog = Objects.requireNonNullElse(scenario.checks().watchdog(), Duration.ZERO);
            this.environment = environment;
            Duration round = longestTimeout(scenario, deployment, watchdog).plus(environment.hop());
            lossless = round.multipliedBy(ROUNDS_TO_STARVE);
            reaction = Comparators.max(MIN_REACTION, round.multipliedBy(ROUNDS_TO_REACT));
            double seconds =
                    ROUNDS_TO_STARVE * round.toNanos() / 1e9 / StrictMath.pow(1 - environment.loss(), HOPS_PER_ATTEMPT);
            Duration rounds = Duration.ofSeconds((long) Math.ceil(Math.min(seconds, TimeBounds.UNLIMITED.toSeconds())));
            Duration derived = Comparators.max(MIN_LIMIT, rounds.plus(environment.lossRecovery()));
            limit = scenario.checks().hasSetWatchdog() ? Comparators.max(derived, watchdog) : derived;
        }

        /** If the protocol declares no timeouts, every duration in its options counts as one, so that guess is capped. */
        private static Duration longestTimeout(Scenario scenario, Deployment<?> deployment, Duration watchdog) {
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
