package dev.lockstep.scenario.checks;

import dev.lockstep.check.CheckActivity;
import dev.lockstep.check.Examined;
import dev.lockstep.check.FailedCode;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.check.Undecided;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.Observer;
import dev.lockstep.kernel.Simulation;
import dev.lockstep.measure.AnySuccess;
import dev.lockstep.measure.ClientMeasure;
import dev.lockstep.measure.CoreLiveness;
import dev.lockstep.measure.LinearizableClients;
import dev.lockstep.measure.Recovery;
import dev.lockstep.measure.Watchdog;
import dev.lockstep.protocol.ExternalSystem;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.ReplicaSettings;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.UndecidedChecks;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The checks of one run. Creates those that the scenario enables and accounts for all others, so that none is skipped silently. */
public final class RunChecks {

    private static final String INVARIANTS = "invariants";
    private static final String CONVERGENCE = "convergence";

    private static final String NO_CLIENTS = "there are no clients";
    private static final List<String> OF_OPERATIONS =
            List.of(ExternalSystem.FINAL_READS, LinearizableClients.NAME, Recovery.NAME, Watchdog.NAME);

    /** An accuracy check of this name has bounds of a few hops, which depend on the exact options. */
    private static final String STABILITY = "stability";

    /** Far above the delay of the default network, CPU and disk. */
    private static final Duration DEFAULT_ENVIRONMENT_HOP = Duration.ofMillis(10);

    private final CheckedRun run;
    private final Checks settings;
    private final Deployment<?> deployment;
    private final GroupIds groups;
    private final MachineSaturation saturation;

    /** Every check, with placeholders for those that do not run. */
    private final List<Invariant> all = new ArrayList<>();

    private final List<Invariant> active = new ArrayList<>();
    private final List<Invariant> ofProtocol = new ArrayList<>();
    private final List<String> safety = new ArrayList<>();
    private final List<Undecided> undecidable = new ArrayList<>();
    private final AssertionsCheck assertions;
    private final KnownFailures known;

    /** Whether the checks that are now being added require progress. */
    private boolean addsLiveness;

    private @Nullable SynchronyMonitor monitor;
    private @Nullable ProgressCheck progress;
    private @Nullable Simulation simulation;
    private boolean isStoppedEarly;

    /** When the oldest message was sent that is missing at the end, but not yet lost. */
    private long missingSinceNanos = Long.MAX_VALUE;

    /**
     * Creates the checks.
     *
     * @param isResumed whether nodes start from files that an earlier run wrote
     * @param hasProcesses whether nodes are real processes
     */
    public RunChecks(CheckedRun run, boolean isResumed, boolean hasProcesses) {
        this.run = run;
        this.settings = run.scenario().checks();
        this.known = new KnownFailures(settings.known());
        this.deployment = run.scenario().deployment();
        this.groups = GroupIds.of(run.scenario().groups(), run.cluster());
        this.saturation = new MachineSaturation(run.scenario(), run.cluster(), run.network());
        addSafety(isResumed ? "nodes started from the files of an earlier run, whose history is unknown" : null);
        this.assertions = new AssertionsCheck(run.cluster());
        if (settings.invariants()) {
            add(assertions, null);
        }
        addOfApplication(!hasProcesses || deployment.ordersEvents());
        active.forEach(check -> safety.add(check.name()));
        addsLiveness = true;
        addProgress();
        addLiveness();
        addCoreLiveness();
        addAccuracy(false);
        addAccuracy(true);
        addsLiveness = false;
    }

    /**
     * Adds the accuracy checks if the protocol has no operations and nothing disturbs it, because no other check then has
     * anything to examine. Call this only for a simulation that the scenario alone drives.
     */
    public void addAccuracyIfIdle() {
        Scenario scenario = run.scenario();
        if (monitor != null
                || !settings.invariants()
                || !scenario.workload().equals(OperationKinds.IDLE)
                || !scenario.hasDefaultEnvironment()
                || !OperationKinds.supported(
                                Protocols.named(scenario.protocol()), scenario.options(), OpenLoop.defaults())
                        .isEmpty()) {
            return;
        }
        Synchrony synchrony = new Synchrony(Duration.ZERO, DEFAULT_ENVIRONMENT_HOP);
        SynchronyMonitor queues = new SynchronyMonitor(synchrony, scenario.duration(), scenario.nodes(), run.network());
        for (Invariant check : deployment.accuracy(synchrony, false)) {
            monitor = queues;
            add(queues.guard(check), null);
        }
    }

    /** Adds a check that depends on the host. */
    public void addOfHost(Invariant check) {
        add(check, null);
    }

    /** Adds the checks of properties that must hold while no message is lost or late. */
    private void addAccuracy(boolean oneLinkDown) {
        Duration hop = settings.synchronousHop();
        if (hop == null || monitor == null) {
            return; // the ledger already has one entry for all checks that need a synchronous hop
        }
        Optional<Duration> since = oneLinkDown
                ? run.healing().healedExceptOneLink()
                : run.healing().healed();
        Synchrony synchrony = new Synchrony(since.orElse(run.scenario().duration()), hop);
        for (Invariant check : deployment.accuracy(synchrony, oneLinkDown)) {
            String obstacle;
            if (since.isPresent()) {
                obstacle = whyAccuracyDoesNotApply(hop);
            } else {
                obstacle = oneLinkDown
                        ? "a single broken link is never the only fault"
                        : run.healing().whyNotHealed();
            }
            if (obstacle != null) {
                skip(check.name(), obstacle);
            } else if (!check.name().equals(STABILITY)) {
                add(monitor.guard(check), null);
            } else if (changesOptions()) {
                skip(STABILITY, "options may change during the run");
            } else {
                add(monitor.guardTightBound(check), null);
            }
        }
    }

    private boolean changesOptions() {
        List<NodeOverride> overrides = run.scenario().overrides();
        return run.scenario().controllers() != null
                || (overrides != null && overrides.stream().anyMatch(override -> override.options() != null));
    }

    private @Nullable String whyAccuracyDoesNotApply(Duration hop) {
        boolean isTimely = new Environment(run.scenario())
                .synchronousHop()
                .filter(actual -> actual.compareTo(hop) <= 0)
                .isPresent();
        return isTimely ? whyBoundsDoNotApply() : "messages may be lost or take longer than checks.synchronousHop";
    }

    /** Returns the invariants that the host must run. */
    public List<Invariant> active() {
        return List.copyOf(active);
    }

    /** Returns the checks that {@code Protocol.allowsDeferredObservers()} covers. */
    public List<Invariant> ofProtocol() {
        return List.copyOf(ofProtocol);
    }

    /** Returns the {@code progress} check of each group, or none if it is disabled. */
    public List<Watchdog> watchdogs() {
        return progress == null ? List.of() : progress.watchdogs();
    }

    /** Returns the observer that detects overload for the checks that assume synchrony, if there are any. */
    public Optional<Observer> monitor() {
        return Optional.ofNullable(monitor);
    }

    /** Gives the checks that distinguish overload from a bug access to the queues of a simulation. */
    public void watch(Simulation simulation) {
        this.simulation = simulation;
        saturation.watch(simulation);
        if (monitor != null) {
            monitor.watch(simulation);
        }
        if (progress != null) {
            progress.watch(simulation);
        }
    }

    /**
     * Lets checks read the table of operations that the metrics maintain, instead of their own. Call this before the first
     * event.
     *
     * @param followsMetrics whether a check receives each event after the metrics, on their thread, with no other event in between
     */
    public void shareOperations(ClientMeasure metrics, Predicate<Observer> followsMetrics) {
        if (!known.isEmpty()) {
            return; // the host delivers events to wrappers of the checks
        }
        run.streamedCheck().filter(followsMetrics).ifPresent(check -> check.shareOperations(metrics));
        if (progress != null && followsMetrics.test(progress.invariant())) {
            List<Watchdog> watchdogs = progress.watchdogs();
            for (int group = 0; group < watchdogs.size(); group++) {
                watchdogs.get(group).shareOperations(metrics, group);
            }
        }
    }

    /** Returns whether a node's failure is a known one, after which the node crashes and the run continues. */
    public boolean toleratesCrash(InvariantViolation failure) {
        return known.toleratesCrash(failure);
    }

    /** Records an undecided outcome that does not come from an invariant, such as a run that may not be repeatable. */
    public void undecided(Undecided undecided) {
        undecidable.add(undecided);
    }

    /** Records that the run was stopped before its scheduled end, so that an item in flight may be stuck. */
    public void stoppedEarly() {
        isStoppedEarly = true;
        if (progress != null) {
            progress.stoppedEarly();
        }
    }

    /** Returns whether a completed run was too short to decide a wait that began before this time. */
    public boolean needsLongerRun(Duration before) {
        return !isStoppedEarly
                && (missingSinceNanos < before.toNanos() || (progress != null && progress.needsLongerRun(before)));
    }

    private List<Undecided> undecidedParts(Invariant check) {
        List<Undecided> parts = check.undecided();
        Examined examined = isStoppedEarly && parts.isEmpty() ? check.examined() : null;
        return examined != null && examined.isAwaiting()
                ? List.of(new Undecided(check.name(), "the end of the run", 0, examined.reason()))
                : parts;
    }

    /**
     * Returns the ledger of a run that reached its end.
     *
     * @param atEnd attaches the position of the end of the run to a violation
     */
    public CheckLedger completed(CheckActivity activity, UnaryOperator<InvariantViolation> atEnd) {
        List<Undecided> undecided = new ArrayList<>(undecidable);
        undecided.addAll(run.unappliedOverrides());
        CheckLedger ledger;
        try {
            active.forEach(check -> CheckLedger.query(check, () -> undecided.addAll(undecidedParts(check))));
            ledger = withoutClientAdvice(CheckLedger.completed(listed(), activity, undecided))
                    .with(known.results());
        } catch (InvariantViolation brokenCheck) {
            return cutShort(activity, atEnd.apply(brokenCheck));
        }
        if (settings.undecided() != UndecidedChecks.FAIL || undecided.isEmpty()) {
            return ledger;
        }
        Undecided first = undecided.get(0);
        return ledger.failing(atEnd.apply(
                new InvariantViolation(first.check(), first.text() + "; checks.undecided=FAIL").rule("undecided")));
    }

    /**
     * Returns the ledger of a run that a violation ended.
     *
     * @throws InvalidInputException if a check has rejected an event as malformed
     */
    public CheckLedger cutShort(CheckActivity activity, InvariantViolation violation) {
        if (violation.invariant().equals(FailedCode.OBSERVER)
                && violation.getCause() instanceof InvalidInputException malformed) {
            throw malformed;
        }
        CheckLedger ledger = known.excuses(violation, false, violation.timeNanos())
                ? CheckLedger.abandoned(listed(), activity)
                : CheckLedger.cutShort(listed(), activity, violation);
        return withoutClientAdvice(ledger).with(known.results());
    }

    /** An application needs no clients, so advice on how to enable the checks of their operations would mislead. */
    private CheckLedger withoutClientAdvice(CheckLedger ledger) {
        return run.cluster().kinds().isEmpty() || run.cluster().clients() > 0
                ? ledger
                : ledger.notRunBecause(NO_CLIENTS, OF_OPERATIONS);
    }

    /** Returns the checks for the ledger. Most systems make no assertions, so their absence is not reported. */
    private List<Invariant> listed() {
        return all.stream()
                .filter(check -> !check.name().equals(AssertionsCheck.NAME)
                        || assertions.examined().count() > 0)
                .toList();
    }

    /**
     * Returns the names of the safety checks that passed. After a violation, returns the invariants that ran until
     * then.
     */
    public List<String> checkedSafety(CheckLedger ledger) {
        return ledger.checks().stream()
                .filter(check -> check.status() == CheckStatus.PASSED
                        || (ledger.violation() != null
                                && check.status() != CheckStatus.NOT_RUN
                                && !check.name().equals(LinearizableClients.NAME)))
                .map(CheckResult::name)
                .filter(safety::contains)
                .toList();
    }

    private void addSafety(@Nullable String obstacle) {
        List<Invariant> invariants = settings.invariants() ? MixedOptionsInvariant.of(run.scenario()) : List.of();
        for (Invariant invariant : invariants) {
            if (!deployment.finalPhase().isZero() && invariant.name().equals(ExternalSystem.FINAL_READS)) {
                add(new FinalBacklogGuard(invariant, run.scenario(), run.network(), () -> simulation), obstacle);
            } else {
                addOfProtocol(invariant, obstacle);
            }
        }
        if (invariants.isEmpty()) {
            skip(INVARIANTS, settings.invariants() ? "the protocol declares none" : "checks.invariants is false");
        }
        if (run.scenario().checksLinearizability()) {
            addOfProtocol(linearizability(), obstacle);
        } else {
            skip(LinearizableClients.NAME, whyNoLinearizability());
        }
    }

    private void addOfApplication(boolean isOrdered) {
        ApplicationChecks.of(
                        run.scenario(),
                        () -> run.healing().healedCompletely(run.allFaults()),
                        sentNanos -> missingSinceNanos = Math.min(missingSinceNanos, sentNanos),
                        isOrdered)
                .forEach(check -> add(check, null));
    }

    private Invariant linearizability() {
        if (run.streamedCheck().isPresent()) {
            return run.streamedCheck().orElseThrow();
        }
        Invariant full = new LinearizableClients(run.cluster(), deployment.executionOrder());
        return deployment.isPresumedLinearizable()
                ? PresumedCheck.linearizability(full, settings.hasSetLinearizability())
                : full;
    }

    private String whyNoLinearizability() {
        if (settings.hasSetLinearizability()) {
            return "checks.linearizability is false";
        }
        return run.cluster().clients() == 0 ? NO_CLIENTS : "the protocol does not claim it";
    }

    private void addProgress() {
        Duration timeout = settings.watchdog();
        if (timeout == null) {
            skip(Watchdog.NAME, "checks.watchdog is not set");
            return;
        }
        progress = new ProgressCheck(run, timeout, saturation);
        addGuarded(progress.invariant(), null);
    }

    /** Adds the checks of what must eventually hold once all faults have healed. */
    private void addLiveness() {
        Duration recovery = settings.recovery();
        Duration hop = settings.synchronousHop();
        List<Invariant> bounds = new ArrayList<>();
        List<Invariant> convergence = List.of();
        if (recovery != null || hop != null) {
            Optional<Duration> healed = run.healing().healed();
            Duration since = healed.orElse(run.scenario().duration());
            String obstacle =
                    healed.isPresent() ? whyBoundsDoNotApply() : run.healing().whyNotHealed();
            if (recovery != null) {
                bounds.add(recovery(since, recovery, Recovery.Allowance.NONE, check -> withAdvice(check, "recovery")));
            }
            if (hop != null) {
                Synchrony synchrony = new Synchrony(since, hop);
                Duration longest = Objects.requireNonNullElse(
                        deployment.patience(synchrony), run.scenario().duration());
                monitor = new SynchronyMonitor(synchrony, longest, run.cluster().replicas(), run.network());
                boolean mayThrottle = ThrottleGuard.isNeeded(run.scenario());
                Optional.ofNullable(deployment.livenessBound(synchrony))
                        .map(bound -> recovery(
                                since,
                                bound,
                                DerivedDeadlines.ofRecovery(run),
                                check -> ThrottleGuard.wrapIf(mayThrottle, check, bound)))
                        .map(check -> DerivedDeadlines.guard(run, check))
                        .map(monitor::guard)
                        .ifPresent(bounds::add);
                convergence = deployment.convergence(synchrony).stream()
                        .map(check -> DerivedDeadlines.guard(run, check))
                        .map(monitor::guard)
                        .toList();
            }
            bounds.forEach(check -> add(check, obstacle));
            convergence.forEach(check -> add(check, obstacle));
        }
        if (bounds.isEmpty()) {
            skip(Recovery.NAME, "checks.recovery is not set");
        }
        if (convergence.isEmpty()) {
            boolean needsHop = hop == null && run.cluster().kinds().isEmpty();
            skip(CONVERGENCE, needsHop ? "checks.synchronousHop is not set" : "the protocol declares none");
        }
    }

    private Invariant recovery(
            Duration since, Duration bound, Recovery.Allowance allowance, UnaryOperator<Invariant> wrapper) {
        AnySuccess anySuccess = new AnySuccess();
        return groups.perGroup(group ->
                wrapper.apply(saturation.guard(new Recovery(since, bound, allowance, anySuccess), group, bound)));
    }

    private void addCoreLiveness() {
        Liveness liveness = settings.liveness();
        if (liveness == null) {
            return;
        }
        CoreLiveness.Demand demand = new CoreLiveness.Demand(
                liveness.from(),
                run.healing().settledAfter(liveness.from()),
                liveness.within(),
                liveness.optional(),
                DerivedDeadlines.ofLiveness(deployment, liveness));
        boolean mayThrottle = liveness.optional() && ThrottleGuard.isNeeded(run.scenario());
        addGuarded(
                groups.perGroup(group -> withAdvice(
                        saturation.guard(
                                DerivedDeadlines.guardLiveness(
                                        run,
                                        liveness,
                                        ThrottleGuard.wrapIf(
                                                mayThrottle,
                                                new CoreLiveness(
                                                        groups.one(),
                                                        node -> groups.inRun(group, node),
                                                        deployment.guarantees(),
                                                        demand),
                                                liveness.within())),
                                group,
                                liveness.within()),
                        "liveness.within")),
                ReplicaSettings.differInOptions(run.scenario())
                        ? "the faults that the protocol tolerates are unknown for replicas with different options"
                        : null);
    }

    /**
     * Wraps a check so that its violation explains how to change the time limit, unless the protocol declares its own
     * bound.
     */
    private Invariant withAdvice(Invariant check, String field) {
        return deployment.usesBuiltInStore()
                        || deployment.capabilities().declares().livenessBound()
                ? check
                : PresumedCheck.timeLimit(check, field);
    }

    /** Returns why the protocol's bounds do not apply, or null. It derives them from a single set of options. */
    private @Nullable String whyBoundsDoNotApply() {
        return ReplicaSettings.differInOptions(run.scenario()) && settings.synchronousHop() != null
                ? "the protocol's bounds do not apply to replicas with different options"
                : null;
    }

    /**
     * Adds an enabled check, and returns it as the host sees it.
     *
     * @param obstacle why this run cannot decide it, or null
     */
    private Invariant add(Invariant unguarded, @Nullable String obstacle) {
        Invariant check = known.guard(unguarded, addsLiveness);
        if (obstacle == null) {
            all.add(check);
            active.add(check);
        } else {
            skip(check.name(), obstacle);
            undecidable.add(new Undecided(check.name(), "the whole run", 0, obstacle));
        }
        return check;
    }

    /** Adds an enabled check that is deferrable if the protocol's code, which it calls, is. */
    private void addOfProtocol(Invariant check, @Nullable String obstacle) {
        ofProtocol.add(add(check, obstacle));
    }

    /** Like {@link #addOfProtocol}, for a check that reads the queues of shared machines if there are any. */
    private void addGuarded(Invariant check, @Nullable String obstacle) {
        if (saturation.isNeeded()) {
            add(check, obstacle);
        } else {
            addOfProtocol(check, obstacle);
        }
    }

    private void skip(String name, String reason) {
        all.add(Invariant.notApplicable(name, reason));
    }
}
