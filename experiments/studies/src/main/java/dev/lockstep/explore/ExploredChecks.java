package dev.lockstep.explore;

import com.google.common.collect.Comparators;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.FaultModel;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the checks of generated runs: all that the user's scenario requests, and all that the protocol guarantees. */
final class ExploredChecks {

    private static final Synchrony INSTANT = new Synchrony(Duration.ZERO, Duration.ofNanos(1));

    private final Checks requested;

    private final boolean linearizability;
    private final boolean clientsMayGiveUp;
    private final @Nullable Duration watchdog;

    /**
     * The checks of one run.
     *
     * @param horizon how long the run must continue after the healing for every deadline to expire
     */
    record Plan(Checks checks, Duration horizon) {}

    ExploredChecks(Scenario base, Pins pins) {
        this.requested = base.checks();

        // a file can switch linearizability off only where it is presumed, as the protocol reports no execution order
        boolean declined = pins.statedChecks().contains("linearizability")
                && !base.deployment().hasExecutionOrder();
        this.linearizability =
                requested.linearizability() || (!declined && base.deployment().isLinearizable());
        this.clientsMayGiveUp = base.deployment().isLinearizable()
                && (pins.hasTimeoutOf(base.options())
                        || guarantee(base.deployment(), INSTANT).isEmpty());
        boolean isDefault =
                Objects.equals(requested.watchdog(), Checks.defaults().watchdog());
        this.watchdog = isDefault && !pins.statedChecks().contains("watchdog") ? null : requested.watchdog();
    }

    /** Whether an undecided check is a failure, so that runs must give every check something to decide. */
    boolean mustBeDecided() {
        return requested.undecided() != null;
    }

    /** Whether the user limits the time without progress. */
    boolean hasWatchdog() {
        return watchdog != null;
    }

    /** Whether the user sets a fixed deadline, which does not allow for a large backlog. */
    boolean hasDeadline() {
        return watchdog != null || requested.recovery() != null;
    }

    /**
     * Whether the recovery check must start some timeouts after the faults. It fails on any abandoned operation, and clients with
     * timeouts of the user or of an unknown protocol may give up during an election. A bound of the user is never relaxed.
     */
    boolean needsGracePeriod() {
        return clientsMayGiveUp && requested.recovery() == null;
    }

    /** The checks for the user's scenario as it is written. */
    Checks asWritten() {
        return linearizability ? requested.withLinearizability() : requested;
    }

    /**
     * The checks of a generated run.
     *
     * @param healed when its faults are over; zero if it has none
     * @param hop the bound on a hop from then on; empty if the network keeps losing messages
     */
    Plan plan(Deployment<?> deployment, FaultModel model, Duration healed, Optional<Duration> hop) {
        Duration assumed = requested.synchronousHop();
        Duration synchronousHop = hop.map(actual -> assumed == null ? actual : Comparators.max(actual, assumed))
                .filter(longest ->
                        guarantee(deployment, new Synchrony(healed, longest)).isPresent())
                .orElse(assumed);
        Duration recovery = requested.recovery();
        Duration horizon = model.recoveryBound(healed);
        if (synchronousHop != null) {
            horizon =
                    guarantee(deployment, new Synchrony(healed, synchronousHop)).orElse(horizon);
        }
        boolean isBounded = synchronousHop != null && hasLivenessBound(deployment);
        if (recovery == null && !isBounded && !guaranteesOnlyConvergence(deployment)) {
            Synchrony lossless = new Synchrony(healed, model.environment().hop());
            recovery = model.recoveryBound(healed)
                    .plus(guarantee(deployment, lossless).orElse(Duration.ZERO));
        }
        // no progress is owed during generated faults, nor while the protocol recovers from them
        Duration limit =
                watchdog == null || healed.isZero() ? watchdog : Comparators.max(watchdog, healed.plus(horizon));
        return new Plan(
                new Checks(
                        true,
                        limit,
                        recovery,
                        linearizability,
                        synchronousHop,
                        requested.undecided(),
                        requested.nodeFailures(),
                        requested.restartFailedAfter()),
                Stream.of(recovery, limit).filter(Objects::nonNull).reduce(horizon, Comparators::max));
    }

    /** The protocol's own bound; empty if it has none, or none for these options and this hop. */
    private static Optional<Duration> guarantee(Deployment<?> deployment, Synchrony synchrony) {
        try {
            return Optional.ofNullable(deployment.patience(synchrony));
        } catch (IllegalArgumentException noBound) {
            return Optional.empty();
        }
    }

    private static <O extends Record> boolean hasLivenessBound(Deployment<O> deployment) {
        return deployment.protocol().livenessBound(deployment.options(), deployment.cluster(), INSTANT) != null;
    }

    /** Clients of such a protocol need not retry a lost request. */
    private static boolean guaranteesOnlyConvergence(Deployment<?> deployment) {

        try {
            return !deployment.isLinearizable()
                    && !hasLivenessBound(deployment)
                    && deployment.patience(INSTANT) != null;
        } catch (IllegalArgumentException noBoundWithTheseOptions) {
            return true;
        }
    }
}
