package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.Pins;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.protocol.TimeBounds;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.UndecidedChecks;
import dev.lockstep.scenario.checks.ApplicationChecks;
import dev.lockstep.scenario.checks.FaultModel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the checks of generated runs: those that the user's scenario requests, and those that the protocol guarantees
 * to pass.
 */
final class ExploredChecks {

    private static final Synchrony INSTANT = new Synchrony(Duration.ZERO, Duration.ofNanos(1));

    /** The fraction of runs in liveness mode, in which only a quorum heals. */
    private static final double CORE_ONLY = 0.25;
    /** The fraction of runs that omit the linearizability check, if the protocol shares execution only without it. */
    private static final double SHARED_EXECUTION = 0.08;
    /** The fraction of runs in which the load continues long after all faults have healed. */
    private static final double LOADED = 0.1;

    /**
     * Fields that rule out permanent faults when pinned: such faults would conflict with them, or leave the pinned
     * checks undecided.
     */
    private static final List<String> PINS_OF_QUIET_RUNS = List.of(
            "faults",
            "randomFaults",
            "pauses",
            "churn",
            "workload",
            "duration",
            "checks.recovery",
            "checks.synchronousHop");

    private final Scenario base;
    private final Checks requested;
    private final boolean endsQuietly;

    /**
     * Whether the recovery check is omitted. An operation may fail long after the faults on a pooled connection that a
     * crash has broken, so such clients are owed only progress unless the user sets a deadline.
     */
    private final boolean checksOnlyProgress;

    private final boolean linearizability;
    private final boolean mayShareExecution;
    private final boolean clientsMayGiveUp;
    private final @Nullable Duration watchdog;

    /**
     * The checks of one run.
     *
     * @param horizon how long the run must continue after the healing for every deadline to expire
     */
    record Plan(Checks checks, Duration horizon) {}

    ExploredChecks(Scenario base, Pins pins) {
        this.base = base;
        this.requested = base.checks();

        this.endsQuietly = (requested.undecided() == UndecidedChecks.FAIL && pins.fixes("checks.undecided"))
                || PINS_OF_QUIET_RUNS.stream().anyMatch(pins::has);

        // a file can disable linearizability only if it is presumed, that is, if the protocol reports no execution
        // order
        boolean declined =
                requested.hasSetLinearizability() && !base.deployment().hasExecutionOrder();
        this.linearizability = requested.linearizability()
                || (!declined && base.clients() > 0 && base.deployment().isLinearizable());
        this.clientsMayGiveUp = base.deployment().isLinearizable()
                && (pins.hasTimeoutOf(base.options())
                        || guarantee(base.deployment(), INSTANT).isEmpty());
        this.mayShareExecution = base.deployment().sharesExecutionOnlyUnchecked()
                && !pins.has("checks.linearizability")
                && (!requested.hasSetLinearizability() || pins.isFromName());
        this.watchdog = requested.hasSetWatchdog() ? requested.watchdog() : null;
        this.checksOnlyProgress =
                base.deployment().capabilities().poolsConnections() && watchdog == null && requested.recovery() == null;
    }

    /**
     * Returns whether a run omits the linearizability check. A few runs do, because some third-party protocols share
     * execution between replicas only without that check, and that code needs testing too.
     */
    boolean omitsLinearizability(KeyedDraw draw) {
        return mayShareExecution && draw.happens("shared execution", SHARED_EXECUTION);
    }

    /**
     * Returns whether an undecided check counts as a failure, in which case every run that ends quietly must allow all checks to be
     * decided.
     */
    boolean mustBeDecided() {
        return requested.undecided() == UndecidedChecks.FAIL;
    }

    /** Returns whether the user has requested no check that needs progress. */
    boolean mayOmitLiveness() {
        return !hasDeadline()
                && !mustBeDecided()
                && !checksLeaks()
                && !requested.checksApplication()
                && requested.synchronousHop() == null;
    }

    /** Returns whether the user has limited the time without progress. */
    boolean hasWatchdog() {
        return watchdog != null;
    }

    /** Returns whether the user has set a fixed deadline, which leaves no time to drain a large backlog. */
    boolean hasDeadline() {
        return watchdog != null || requested.recovery() != null || requested.liveness() != null;
    }

    /**
     * Returns whether the recovery check must start a few timeouts after the faults end. The check fails on any
     * abandoned operation, and clients may give up during an election if their timeouts come from the user or from an
     * unknown protocol. A recovery bound that the user has set is never relaxed.
     */
    boolean needsGracePeriod(Deployment<?> deployment) {
        return (clientsMayGiveUp || deployment.clientsGiveUp()) && requested.recovery() == null && !checksOnlyProgress;
    }

    /** Returns whether the protocol has the bounds that the user has asked to check, under these options. */
    boolean applyTo(Deployment<?> deployment) {
        Duration hop = requested.synchronousHop();
        try {
            if (hop != null) {
                deployment.convergence(new Synchrony(Duration.ZERO, hop));
            }
            return true;
        } catch (IllegalArgumentException noBound) {
            return false;
        }
    }

    /** Returns the checks for running the user's scenario unchanged. */
    Checks asWritten() {
        return linearizability ? requested.withLinearizability() : requested;
    }

    /** Returns whether the user's pins or checks need a run whose faults and load are planned in advance. */
    boolean needsPlan() {
        return endsQuietly || checksLeaks() || requested.checksApplication();
    }

    /** Returns the checks of a run whose faults heal at an unknown time. The default progress check needs no such time. */
    Checks withoutDeadlines() {
        Checks checks = RecordCopy.with(RecordCopy.with(asWritten(), "recovery", null), "synchronousHop", null)
                .withLiveness(null);
        return reportingUndecided(watchdog == null ? checks : checks.withoutWatchdog());
    }

    /** A run that ends under load may be undecided because of how it was generated. */
    private static Checks reportingUndecided(Checks checks) {
        return RecordCopy.with(checks, "undecided", null);
    }

    /**
     * Returns the checks of a generated run.
     *
     * @param healed the time at which its faults end; zero if it has none
     * @param hop the bound on the duration of a hop after that time; empty if the network keeps losing messages
     */
    Plan plan(Deployment<?> deployment, FaultModel model, Duration healed, Optional<Duration> hop) {

        Plan plan = planOfProtocol(deployment, model, healed, hop);
        if (TimeBounds.isUnlimited(plan.horizon())) {
            throw new InvalidInputException("nodes=" + deployment.cluster().replicas()
                    + " is too many to explore with these options: a generated run lasts as long as the protocol's"
                    + " liveness bound, which exceeds 100 years");
        }
        return new Plan(
                plan.checks().withApplicationChecksOf(requested),
                Comparators.max(plan.horizon(), ApplicationChecks.timeToDecide(base, deployment)));
    }

    /** Returns the checks of a run that need not make progress. */
    Plan planOfSafety() {
        return new Plan(safety(), Duration.ZERO);
    }

    private Plan planOfProtocol(Deployment<?> deployment, FaultModel model, Duration healed, Optional<Duration> hop) {
        if (checksOnlyProgress) {
            return new Plan(RecordCopy.with(asWritten(), "liveness", null), recoveryBound(deployment, model, healed));
        }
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
        // progress is not required during generated faults, or while the protocol recovers from them
        Duration limit =
                watchdog == null || healed.isZero() ? watchdog : Comparators.max(watchdog, healed.plus(horizon));
        Checks checks = new Checks(
                true,
                limit,
                base.clients() > 0 ? recovery : requested.recovery(),
                linearizability,
                synchronousHop,
                requested.undecided(),
                requested.nodeFailures(),
                requested.restartFailedAfter());
        if (deployment.rejectsRequests() && !requested.hasSetWatchdog()) {
            // the load may stop right after a rejection, and only the calm phase asks that client again
            checks = checks.withDefaultWatchdog();
        }
        return new Plan(
                checksLeaks() ? checks.withLeaks(true) : checks,
                Stream.of(recovery, limit).filter(Objects::nonNull).reduce(horizon, Comparators::max));
    }

    private static Duration recoveryBound(Deployment<?> deployment, FaultModel model, Duration healed) {
        OptionalInt timeouts = deployment.capabilities().timeoutsToRecover();
        return timeouts.isPresent()
                ? TimeoutScale.of(deployment)
                        .longest()
                        .plus(model.environment().hop())
                        .multipliedBy(timeouts.getAsInt())
                : model.recoveryBound(healed);
    }

    boolean checksLeaks() {
        return requested.checksLeaks();
    }

    /** Returns the ways in which a run on a cluster may end. */
    List<Ending> endings(FaultModel model) {
        Scenario cluster = model.scenario();
        Deployment<?> deployment = cluster.deployment();
        List<Ending> quiet = mustBeDecided() ? List.of(Ending.QUIET) : List.of(Ending.QUIET, Ending.SILENT);
        boolean servesClients = deployment.isLinearizable() || deployment.quorum() > 1;
        if (endsQuietly || checksLeaks() || cluster.clients() == 0 || !servesClients) {
            return quiet;
        }
        List<Ending> endings = new ArrayList<>(deployment.capabilities().isStateVisible() ? quiet : List.of());
        endings.add(Ending.LOADED);
        // if the duration of a hop is not bounded, neither is the latency of a bare quorum
        if (model.environment().synchronousHop().isPresent()
                && deployment.quorum() > 1
                && !deployment.toleratedFaults().isEmpty()
                && cluster.overrides() == null) {
            endings.add(Ending.CORE_ONLY);
        }
        return endings;
    }

    /** Chooses one of the {@link #endings}. */
    Ending ending(KeyedDraw draw, FaultModel model) {
        List<Ending> allowed = endings(model);
        double choice = draw.unit("ending");
        Ending loaded = choice < CORE_ONLY ? Ending.CORE_ONLY : Ending.LOADED;
        if (choice < CORE_ONLY + LOADED && allowed.contains(loaded)) {
            return loaded;
        }
        return allowed.contains(Ending.QUIET) ? quietEnding(draw) : Ending.LOADED;
    }

    /** Chooses an ending in which the load stops. */
    Ending quietEnding(KeyedDraw draw) {
        return !mustBeDecided() && draw.happens("silent", 0.3) ? Ending.SILENT : Ending.QUIET;
    }

    /**
     * Returns the checks of a run whose load continues after the faults: those of {@link #plan}, plus progress for each
     * client. If only a core heals, checks that assume complete healing are omitted.
     *
     * @param healed the time at which the core has healed
     */
    Plan planUnderLoad(
            Ending ending, Deployment<?> deployment, FaultModel model, Duration healed, Optional<Duration> hop) {
        Plan complete = plan(deployment, model, healed, hop);
        Duration within = Optional.ofNullable(requested.liveness())
                .map(Liveness::within)
                .or(() -> hop.filter(any -> hasLivenessBound(deployment))
                        .map(longest -> deployment.livenessBound(new Synchrony(healed, longest))))
                .orElseGet(() -> Comparators.max(recoveryBound(deployment, model, healed), complete.horizon()));
        // optional: whether progress is required depends on the leader and membership that the run ends up with
        Liveness liveness = new Liveness(healed, within, true);
        if (ending == Ending.LOADED) {
            return new Plan(
                    reportingUndecided(complete.checks()).withLiveness(liveness),
                    Comparators.max(complete.horizon(), within));
        }

        // a stall may begin some time after the healing
        return new Plan(safety().withLiveness(liveness), within.plus(within.dividedBy(4)));
    }

    private Checks safety() {
        return new Checks(
                        true,
                        null,
                        null,
                        linearizability,
                        null,
                        null,
                        requested.nodeFailures(),
                        requested.restartFailedAfter())
                .withApplicationChecksOf(requested);
    }

    /** Returns the protocol's own recovery bound, or empty if it has none for these options and this synchrony. */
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

    /** Returns whether the protocol guarantees only convergence, so that its clients need not retry a lost request. */
    private static boolean guaranteesOnlyConvergence(Deployment<?> deployment) {

        try {
            return !deployment.isLinearizable()
                    && !hasLivenessBound(deployment)
                    && deployment.patience(INSTANT) != null;
        } catch (IllegalArgumentException noBoundWithTheseOptions) {
            return true;
        }
    }

    /** The phase that follows fault injection in a generated run. */
    enum Ending {
        /** All faults heal and the load soon stops. */
        QUIET,
        /** The load stops when the faults heal, so replicas must converge without new requests. */
        SILENT,
        /** All faults heal and the load continues for a long time. */
        LOADED,
        /** Only a quorum heals, and the load continues to the end: the liveness mode of TigerBeetle's simulator. */
        CORE_ONLY,
        /** Like {@link #QUIET}, without liveness checks, for a configuration that guarantees no progress. */
        SAFETY_ONLY;

        boolean isLoaded() {
            return this == LOADED || this == CORE_ONLY;
        }
    }
}
