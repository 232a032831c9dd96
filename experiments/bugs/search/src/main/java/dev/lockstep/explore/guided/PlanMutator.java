package dev.lockstep.explore.guided;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.BranchPoint;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.DiskStalls;
import dev.lockstep.explore.generate.FaultCatalog;
import dev.lockstep.explore.generate.FaultPhase;
import dev.lockstep.explore.generate.ReactionGenerator;
import dev.lockstep.explore.generate.TriggerGenerator;
import dev.lockstep.explore.generate.UpgradeGenerator;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.host.DiskFate;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.protocol.Synchrony;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Liveness;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.UndecidedChecks;
import dev.lockstep.scenario.checks.FaultModel;
import dev.lockstep.scenario.faults.AllowedFaults;
import dev.lockstep.scenario.liveness.HealingTimes;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.Phases;
import dev.lockstep.workload.Renewals;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Trace;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Mutates the faults and administrative actions in the fault-injection phase of a scenario. Its faults must be listed
 * explicitly.
 */
final class PlanMutator {

    private static final double HALF = 0.5;
    private static final int MAX_CRASH_OFFSET_NANOS = 1000;
    private static final List<Double> KEPT_FRACTIONS = List.of(0.0, 0.2, 1.0, 1.0);

    private final Scenario parent;
    private final FaultPhase phase;
    private final KeyedDraw draw;
    private final List<Fault> faults;
    private final List<ScheduledAction> actions;

    PlanMutator(Scenario parent, FaultPhase phase, KeyedDraw draw) {
        this.parent = parent;
        this.phase = phase;
        this.draw = draw;
        this.faults = new ArrayList<>(parent.faults().faults());
        this.actions = new ArrayList<>(parent.administration());
    }

    /**
     * Removes a random fraction of the faults after the given time, because a cluster that is always down reaches few
     * states.
     */
    PlanMutator thin(Duration after) {
        double kept = draw.oneOf("kept", KEPT_FRACTIONS);
        for (int i = faults.size() - 1; i >= 0; i--) {
            Fault fault = faults.get(i);
            if (isRemovable(fault) && fault.at().compareTo(after) > 0 && !draw.happens("keep " + i, kept)) {
                faults.remove(i);
            }
        }
        return this;
    }

    /** Adds triggers and message faults that begin at or after {@code from}. */
    PlanMutator addTriggers(SortedMap<StepType, Integer> stepCounts, Duration from) {
        if (!stepCounts.isEmpty()) {
            faults.addAll(new TriggerGenerator(phase, stepCounts, disks()).from(draw, from));
        }
        return this;
    }

    /** Keeps the parent's run unchanged up to a branch point, and injects faults in reaction to that step. */
    PlanMutator branch(BranchPoint point, SortedMap<StepType, Integer> stepCounts) {
        Duration at = Duration.ofNanos(point.timeNanos() + 1);
        thin(at);
        if (!actions.isEmpty() && draw.happens("action", 0.25)) {
            AdministrativeAction action = parent.deployment().randomAction(draw);
            if (action != null) {
                actions.add(new ScheduledAction(
                        at,
                        action,
                        GroupIds.of(parent.groups(), parent.cluster()).groupOf(point.node())));
            }
        }
        NodeTarget peer = point.peer() < 0 ? null : NodeTarget.node(point.peer());
        Duration begin = draw.happens("at once", HALF)
                ? at
                : at.plus(phase.times().delayScale().sample(draw, "after", 0.1, 4));
        new ReactionGenerator(
                        phase,
                        TriggerGenerator.messageTypes(stepCounts.keySet()),
                        NodeTarget.node(point.node()),
                        peer,
                        disks()::stall)
                .from(new KeyedDraw(draw.bits("reaction"), "explore", "branch", 0), begin).stream()
                        .filter(fault -> fault.at().compareTo(phase.end()) < 0)
                        .forEach(faults::add);
        return draw.happens("triggers", HALF) && begin.compareTo(phase.end()) < 0
                ? addTriggers(stepCounts, begin)
                : this;
    }

    /** Keeps the parent's run unchanged up to a step, and cuts the replica's power before that step's writes are durable. */
    PlanMutator crashAfter(BranchPoint point) {
        // the time of a crash decides which writes it keeps
        Duration at = Duration.ofNanos(point.timeNanos() + 1 + draw.below("offset", MAX_CRASH_OFFSET_NANOS));
        thin(at);
        if (at.compareTo(phase.end()) < 0) {
            faults.add(FaultCatalog.crash(
                    NodeTarget.node(point.node()), at, phase.times().brief(draw, "down"), DiskFate.TORN_TAIL));
        }
        return this;
    }

    /**
     * Replaces the faults after a random time with those of another scenario, skipping any that do not fit this
     * cluster.
     */
    PlanMutator splice(Scenario donor, FaultPhase donorPhase) {
        Duration cut = phase.anyTime(draw, "cut");
        Duration donorCut = donorPhase.anyTime(draw, "donor cut");
        faults.removeIf(fault -> isRemovable(fault) && fault.at().compareTo(cut) > 0);
        for (Fault fault : donor.faults().faults()) {
            boolean isTrigger = FaultType.of(fault).injectsFaults();
            Duration at = isTrigger ? cut : fault.at().minus(donorCut).plus(cut);
            if (donorPhase.isMutable(fault)
                    && at.compareTo(cut) >= 0
                    && at.compareTo(phase.end()) < 0
                    && fits(fault, donorPhase)) {
                faults.add(moved(fault, at));
            }
        }
        return this;
    }

    /** An upgrade depends on its stops. */
    private boolean isRemovable(Fault fault) {
        return phase.isMutable(fault)
                && !(FaultType.of(fault) == FaultType.STOP && UpgradeGenerator.hasUpgrade(parent));
    }

    private boolean fits(Fault fault, FaultPhase donorPhase) {
        // whether clients may crash depends on the rest of the scenario
        FaultType type = FaultType.of(fault);
        boolean mayTargetClients = type.scope() == FaultType.Scope.LINKS || type.injectsFaults();
        int common = donorPhase.cluster().replicas() == phase.cluster().replicas() && mayTargetClients
                ? phase.cluster().size()
                : Math.min(donorPhase.cluster().replicas(), phase.cluster().replicas());
        return (phase.hasDatagrams() || !donorPhase.hasDatagrams())
                && new FaultPlan(List.of(fault))
                        .flattened()
                        .allMatch(part -> !FaultType.isSlowdown(part)
                                && part.targets().stream().allMatch(target -> target.isRole() || target.id() < common));
    }

    private static Fault moved(Fault fault, Duration at) {
        JsonNode tree = LockstepMapper.json().toTree(fault);
        ((ObjectNode) tree.values().iterator().next()).put("at", DurationText.format(at));
        return LockstepMapper.json().bind(tree, Fault.class);
    }

    private DiskStalls disks() {
        return new DiskStalls(phase.times(), new FaultPlan(faults));
    }

    /** Returns the mutant, or empty if it demands more of the protocol than its parent does. */
    Optional<Scenario> build() {
        actions.sort(Comparator.comparing(ScheduledAction::at));
        Scenario child =
                parent.edit().faults(allowedFaults()).administration(actions).build();
        if (!new FaultModel(parent).admits(child)) {
            return Optional.empty();
        }
        Duration later = settled(child).minus(settled(parent));
        if (later.isNegative() || later.isZero()) {
            return Optional.of(child);
        }
        boolean hasFixedDeadline =
                child.checks().watchdog() != null || child.checks().undecided() == UndecidedChecks.FAIL;
        return hasFixedDeadline ? Optional.empty() : Optional.of(withLaterRecovery(child, later));
    }

    private FaultPlan allowedFaults() {
        return new FaultPlan(new AllowedFaults(parent).fit(List.of(), faults));
    }

    /**
     * Returns the time after which the faults of the phase affect no message. Delays and retransmissions can outlast
     * the heal.
     */
    private Duration settled(Scenario scenario) {
        List<Fault> inPhase = scenario.faults().faults().stream()
                .filter(fault -> FaultType.of(fault) == FaultType.HEAL
                        ? fault.at().equals(phase.end())
                        : fault.at().compareTo(phase.end()) < 0)
                .toList();
        Scenario healing = scenario.edit()
                .faults(new FaultPlan(inPhase))
                .pauses(null)
                .churn(null)
                .toScenario();
        return HealingTimes.of(healing, 0).healed().orElse(phase.end());
    }

    private Scenario withLaterRecovery(Scenario child, Duration later) {
        faults.replaceAll(
                fault -> FaultType.of(fault) == FaultType.HEAL ? new Fault.Heal(postponed(fault.at(), later)) : fault);
        Checks checks = child.checks();
        Liveness liveness = checks.liveness();
        Duration longer = Duration.ZERO;
        if (liveness != null) {
            longer = growthOfBound(liveness, later);
            checks = checks.withLiveness(
                    new Liveness(liveness.from().plus(later), liveness.within().plus(longer), liveness.optional()));
        }
        return child.edit()
                .faults(allowedFaults())
                .checks(checks)
                .workload(withLaterEnd(child.workload(), later))
                .duration(child.duration().plus(later).plus(longer))
                .build();
    }

    /**
     * Returns how much the protocol's liveness bound grows if the core heals later, because backlog and backoff build up
     * meanwhile. A limit below that bound is the user's own, and does not grow.
     */
    private Duration growthOfBound(Liveness liveness, Duration later) {
        Duration hop = Duration.ofNanos(1);
        Duration before = parent.deployment().livenessBound(new Synchrony(liveness.from(), hop));
        Duration after =
                parent.deployment().livenessBound(new Synchrony(liveness.from().plus(later), hop));
        return before == null || after == null || liveness.within().compareTo(before) < 0
                ? Duration.ZERO
                : after.minus(before);
    }

    /** Postpones the start and stop times of a generated load that lie after the phase. */
    private Workload withLaterEnd(Workload load, Duration later) {
        switch (load) {
            case Phases phases -> {
                return new Phases(phases.phases().stream()
                        .map(part -> withLaterEnd(part, later))
                        .toList());
            }
            case OpenLoop _, ClosedLoop _ -> {
                Duration stop = load.stop();
                Record longer = RecordCopy.with((Record) load, "stop", stop == null ? null : postponed(stop, later));
                Duration start = postponed(load.start(), later);
                // an automatic start stays automatic unless it moves
                return (Workload) (start.equals(load.start()) ? longer : RecordCopy.with(longer, "start", start));
            }
            case Script script -> {
                return new Script(script.operations().stream()
                        .map(operation -> RecordCopy.with(operation, "at", postponed(operation.at(), later)))
                        .toList());
            }
            case Trace _, Renewals _ -> {}
        }
        return load;
    }

    private Duration postponed(Duration time, Duration later) {
        return time.compareTo(phase.end()) > 0 ? time.plus(later) : time;
    }
}
