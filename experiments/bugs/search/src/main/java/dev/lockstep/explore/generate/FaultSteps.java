package dev.lockstep.explore.generate;

import dev.lockstep.data.Comparators;
import dev.lockstep.explore.StepType;
import dev.lockstep.explore.generate.FaultVariant.Budget;
import dev.lockstep.explore.generate.FaultVariant.Slot;
import dev.lockstep.explore.generate.FaultVariant.Target;
import dev.lockstep.explore.generate.ShortRun.Step;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.PreviousRoles;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Places the steps of a short run in time and aims them. Each begins just after its predecessor begins or ends, or about one
 * failover later.
 */
final class FaultSteps {

    private static final double HALF = 0.5;
    private static final int MAX_ACTIONS = 8;

    private final KeyedDraw run;
    private final Deployment<?> deployment;
    private final SortedMap<StepType, Integer> stepCounts;
    private final List<Placed> placed = new ArrayList<>();
    private final List<Step> permanent;
    private final Duration from;
    private final FaultTiming times;

    private record Placed(Step step, KeyedDraw draw, Duration at, Duration lasts) {}

    /**
     * Places the steps of one run.
     *
     * @param before the time scales, and as their {@code healAt} the time before which no step begins
     */
    FaultSteps(
            KeyedDraw run,
            Deployment<?> deployment,
            FaultTiming before,
            List<Step> steps,
            SortedMap<StepType, Integer> stepCounts) {
        this.run = run;
        this.deployment = deployment;
        this.stepCounts = stepCounts;
        this.permanent = steps.stream().filter(Step::isPermanent).toList();
        TimeoutScale longest =
                new TimeoutScale(before.scale().longest(), before.scale().longest());
        boolean isSingle = steps.size() == 1;
        // most runs first let the cluster elect a leader and serve some requests
        this.from = before.healAt()
                .plus(
                        !isSingle && run.rarely("during startup")
                                ? before.scale().sample(run, "from", 0.1, 1)
                                : longest.sample(run, "from", 2, 3));
        Duration at = from;
        Duration end = from.plus(longest.sample(run, "shortest phase", 2, 4));
        for (Step step : steps) {
            if (!step.isPermanent()) {
                KeyedDraw draw = new KeyedDraw(run.bits("steps"), "explore", "step", placed.size());
                // a step with a fixed target lasts until the cluster has reacted, and does not overlap the next
                boolean isAimed = step.target() != null;
                Duration lasts =
                        isAimed ? longest.sample(draw, "lasts", 2.5, isSingle ? 6 : 3.5) : duration(step, draw, before);
                placed.add(new Placed(step, draw, at, lasts));
                end = Comparators.max(end, at.plus(lasts));
                at = at.plus(isAimed ? lasts.plus(before.scale().shortest()) : gap(draw, before, lasts));
            }
        }
        this.times = before.healingAt(end.plusMillis(1));
    }

    private static Duration duration(Step step, KeyedDraw draw, FaultTiming times) {
        FaultType type = step.variant().type();
        if (type == FaultType.TRIGGER || draw.rarely("long")) {
            return times.scale().sample(draw, "lasts", 4, 8);
        }
        return draw.happens("brief", type.nodeState() == FaultType.NodeState.DOWN ? HALF : 0.2)
                ? times.brief(draw, "lasts")
                : times.scale().sample(draw, "lasts", 1, 3);
    }

    private static Duration gap(KeyedDraw draw, FaultTiming times, Duration lasts) {
        Duration pause = draw.happens("soon", 0.6)
                ? times.brief(draw, "next")
                : times.scale().sample(draw, "next", 1, 2);
        return draw.happens("overlaps", 0.4) ? pause : lasts.plus(pause);
    }

    /** Samples up to {@code count} steps. Half of the runs repeat a few variants, as in swarm testing. */
    static List<Step> sample(KeyedDraw draw, List<FaultVariant> variants, int count) {
        List<FaultVariant> weighted = variants.stream()
                .flatMap(variant -> Collections.nCopies(variant.weight(), variant).stream())
                .toList();
        List<FaultVariant> ofFaultyReplica = weighted.stream()
                .filter(variant -> variant.budget() == Budget.FAULTY_REPLICA)
                .toList();
        boolean repeats = draw.happens("repeats", HALF);
        long distinct = 2 + draw.below("distinct", 3);
        Set<Budget> used = EnumSet.noneOf(Budget.class);
        List<Step> steps = new ArrayList<>();
        if (!ofFaultyReplica.isEmpty() && count > 0 && draw.happens("faulty replica", HALF)) {
            steps.add(new Step(draw.oneOf("first", ofFaultyReplica)));
            used.add(Budget.FAULTY_REPLICA);
        }
        // only leader changes make a Byzantine replica lead, and make any replica send certificates
        boolean hasFailovers = draw.happens("failovers", steps.isEmpty() ? 0.1 : 0.7);
        Optional<Step> failover = variants.stream()
                .filter(variant -> hasFailovers && variant.type() == FaultType.ISOLATE)
                .map(isolation -> new Step(isolation, isolation.targets().get(0), false))
                .findFirst();
        for (int i = steps.size(); i < count && !weighted.isEmpty(); i++) {
            FaultVariant variant =
                    draw.oneOf("variant " + (repeats ? draw.below("which " + i, distinct) : i), weighted);
            if (failover.isPresent() && draw.happens("failover " + i, 0.7)) {
                steps.add(failover.get());
            } else if (variant.budget() == Budget.NONE || used.add(variant.budget())) {
                steps.add(new Step(variant));
            }
        }
        return steps;
    }

    /** Returns the time scales, with the time at which the last step has ended. */
    FaultTiming times() {
        return times;
    }

    /** Returns the times at which a step begins or ends, in ascending order. There is at least one. */
    List<Duration> changes() {
        return Stream.concat(
                        Stream.of(from), placed.stream().flatMap(step -> Stream.of(step.at, step.at.plus(step.lasts))))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the faults that end by the healing, in chronological order. */
    List<Fault> transientFaults() {
        List<Fault> faults = new ArrayList<>();
        // triggers come last, because they stall only disks that no other fault slows down
        placed.stream()
                .sorted(Comparator.comparing(one -> one.step.variant().type() == FaultType.TRIGGER))
                .forEachOrdered(one -> {
                    FaultVariant variant = one.step.variant();
                    // a fault that cannot be repeated is more useful as the background of all others
                    boolean isBackground = variant.budget() != Budget.NONE
                            && variant.type().nodeState() == FaultType.NodeState.UP
                            && one.draw.happens("throughout", 0.85);
                    add(
                            one.step,
                            one.draw,
                            isBackground ? from : one.at,
                            isBackground ? times.healAt().minus(from) : one.lasts,
                            faults);
                });
        faults.sort(Comparator.comparing(Fault::at));
        return faults;
    }

    boolean hasPermanentFault() {
        return !permanent.isEmpty();
    }

    List<Fault> permanentFaults(Duration at) {
        List<Fault> faults = new ArrayList<>();
        permanent.forEach(step -> add(step, run, at, null, faults));
        return faults;
    }

    private void add(Step step, KeyedDraw draw, Duration at, @Nullable Duration lasts, List<Fault> faults) {
        Target target = step.target() != null ? step.target() : sampleTarget(step.variant(), draw);
        for (NodeTarget node : target.nodes()) {
            faults.addAll(step.variant()
                    .generator()
                    .apply(new Slot(draw, times, node, target.peers(), at, lasts, stepCounts, faults)));
        }
    }

    /** Roles are often vacant between faults, so some steps name replicas by id or by their previous role. */
    private Target sampleTarget(FaultVariant variant, KeyedDraw draw) {
        Target target = draw.happens("first target", variant.budget() == Budget.NONE ? 0.3 : HALF)
                ? variant.targets().get(0)
                : draw.oneOf("target", variant.targets());
        NodeTarget node = target.nodes().get(0);
        if (target.nodes().size() > 1 || !isReplica(node)) {
            return target;
        }
        if (node.isRole() && draw.happens("by role", variant.budget() == Budget.FAULTY_REPLICA ? 0.3 : 0.6)) {
            boolean isPrevious = deployment.roles().names().contains(node.toString())
                    && target.peers().isEmpty()
                    && variant.budget() == Budget.NONE
                    && draw.happens("previous", 0.2);
            return isPrevious ? Target.of(NodeTarget.role(PreviousRoles.previous(node.toString()))) : target;
        }
        int replicas = deployment.cluster().replicas();
        int id = (int) (draw.happens("same victim", HALF) ? run : draw).below("victim", replicas);
        NodeTarget other = NodeTarget.node((id + 1 + (int) draw.below("peer", replicas - 1)) % replicas);
        return new Target(
                target.name(),
                List.of(NodeTarget.node(id)),
                target.peers().stream()
                        .map(peer -> isReplica(peer) ? other : peer)
                        .toList());
    }

    private boolean isReplica(NodeTarget node) {
        return node.isRole() || deployment.cluster().isReplica(node.id());
    }

    /** Returns administrative actions, half of which are likely to be in progress when a step begins or ends. */
    List<ScheduledAction> actions() {
        List<ScheduledAction> actions = new ArrayList<>();
        for (int i = 0; i <= run.below("actions", MAX_ACTIONS); i++) {
            KeyedDraw draw = new KeyedDraw(run.bits("steps"), "explore", "action", i);
            Duration at = draw.happens("at a step", HALF)
                    ? draw.oneOf("step", changes()).minus(times.delayScale().sample(draw, "before", HALF, 4))
                    : times.anyTimeFrom(draw, from);
            AdministrativeAction action = deployment.randomAction(draw);
            if (action != null) {
                actions.add(
                        new ScheduledAction(Comparators.max(at, times.scale().shortest()), action));
            }
        }
        actions.sort(Comparator.comparing(ScheduledAction::at));
        return actions;
    }
}
