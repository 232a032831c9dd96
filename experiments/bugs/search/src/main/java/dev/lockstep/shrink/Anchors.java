package dev.lockstep.shrink;

import dev.lockstep.data.Comparators;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RoleTimeline;
import dev.lockstep.scenario.RoleTimeline.Taken;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunFailedException;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.store.Anchor;
import dev.lockstep.store.Capsule;
import dev.lockstep.workload.Script;
import dev.lockstep.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Re-times the faults and administrative actions of a capsule for changed code, by locating their anchors in new runs.
 *
 * <p>If another node is now the leader, the two are swapped in the fault plan. Scripted operations move with the preceding
 * fault. Locating an anchor takes at most one more run, which ends at that event.
 */
final class Anchors {

    private final long seed;
    private final ProgressListener progress;
    private final Scenario extended;
    private final List<Fault> faults;
    private final List<ScheduledAction> actions;
    /** The time shift of each placed step, keyed by its original time. */
    private final NavigableMap<Duration, Duration> shifts = new TreeMap<>();

    private @Nullable RoleTimeline timeline;
    /** The time up to which the cached timeline is valid, because no step has since been placed before it. */
    private long validUntilNanos;

    /**
     * Starts with the steps that have no anchor.
     *
     * @param extended the scenario, extended so that delayed steps still fit
     */
    private Anchors(Capsule capsule, List<Anchor> anchors, Scenario extended, ProgressListener progress) {
        this.progress = progress;
        this.seed = capsule.seed();
        this.extended = extended;
        List<Fault> planned = extended.faults().faults();
        this.faults = new ArrayList<>(without(anchors, planned, 0));
        this.actions = new ArrayList<>(without(anchors, extended.administration(), planned.size()));
    }

    /**
     * Returns the capsule's scenario with each fault and action moved to where its anchor now occurs, or empty if an
     * anchor does not occur. Target nodes are swapped with the nodes that now have their roles. Steps are placed in
     * order, because each can move later anchors. The duration is doubled to leave room for delayed steps.
     */
    static Optional<Scenario> placed(Capsule capsule, ProgressListener progress, Consumer<String> status) {
        Scenario scenario = capsule.resolvedScenario();
        List<Anchor> anchors = capsule.anchors();
        if (anchors == null || anchors.isEmpty()) {
            return Optional.empty();
        }
        Scenario extended =
                scenario.edit().duration(scenario.duration().multipliedBy(2)).build();
        return new Anchors(capsule, anchors, extended, progress).place(anchors, status);
    }

    private static <T> List<T> without(List<Anchor> anchors, List<T> steps, int first) {
        return IntStream.range(0, steps.size())
                .filter(i -> anchors.stream().noneMatch(anchor -> anchor.fault() == first + i))
                .mapToObj(steps::get)
                .toList();
    }

    private Optional<Scenario> place(List<Anchor> anchors, Consumer<String> status) {
        List<Fault> planned = extended.faults().faults();
        List<Anchor> inOrder = anchors.stream()
                .filter(anchor -> anchor.fault()
                        < planned.size() + extended.administration().size())
                .sorted(Comparator.comparing(this::original))
                .toList();
        for (Anchor anchor : inOrder) {
            status.accept("locating anchor " + (inOrder.indexOf(anchor) + 1) + " of " + inOrder.size());
            Optional<Taken> taken = find(anchor);
            if (taken.isEmpty()) {
                return Optional.empty();
            }
            Duration at = Duration.ofNanos(taken.get().timeNanos()).plus(anchor.after());
            if (anchor.fault() < planned.size()) {
                faults.add(moved(
                        planned.get(anchor.fault()),
                        at,
                        anchor.node(),
                        taken.get().node()));
            } else {
                actions.add(action(anchor).movedTo(at));
            }
            shifts.put(original(anchor), at.minus(original(anchor)));
            validUntilNanos = Math.min(validUntilNanos, at.toNanos());
        }
        return currentScenario();
    }

    /** Returns the original start time of an anchored step. */
    private Duration original(Anchor anchor) {
        List<Fault> planned = extended.faults().faults();
        return anchor.fault() < planned.size()
                ? planned.get(anchor.fault()).at()
                : action(anchor).at();
    }

    private ScheduledAction action(Anchor anchor) {
        return extended.administration().get(anchor.fault() - extended.faults().size());
    }

    /** Finds an anchor in the valid prefix of the cached timeline, or else in a new run. */
    private Optional<Taken> find(Anchor anchor) {
        if (timeline != null) {
            Optional<Taken> known =
                    timeline.find(anchor.role(), anchor.taken()).filter(taken -> taken.timeNanos() <= validUntilNanos);
            if (known.isPresent()) {
                return known;
            }
        }
        Optional<RoleTimeline> next = currentScenario().map(scenario -> runUntil(anchor, scenario));
        Optional<Taken> taken = next.flatMap(now -> now.find(anchor.role(), anchor.taken()));
        timeline = next.orElse(null);
        // how far a run gets beyond its anchor depends on the machine
        validUntilNanos = taken.map(Taken::timeNanos).orElse(0L);
        return taken;
    }

    private Optional<Scenario> currentScenario() {
        return Steps.built(extended.edit()
                .workload(workload())
                .faults(new FaultPlan(faults))
                .administration(actions));
    }

    /**
     * Returns the workload, shifting each scripted operation with the last step before it, or else with the first step.
     */
    private Workload workload() {
        if (shifts.isEmpty() || !(extended.workload() instanceof Script script)) {
            return extended.workload();
        }
        return new Script(script.operations().stream()
                .map(operation -> {
                    Duration move = Objects.requireNonNullElse(shifts.floorEntry(operation.at()), shifts.firstEntry())
                            .getValue();
                    return RecordCopy.with(
                            operation,
                            "at",
                            Comparators.max(Duration.ZERO, operation.at().plus(move)));
                })
                .toList());
    }

    /** Cancels the run at the anchor, because one that is stopped would still finish its checks. */
    private RoleTimeline runUntil(Anchor anchor, Scenario scenario) {
        Run run = Runner.prepare(scenario, seed);
        RoleTimeline roles = run.roleTimeline();
        BooleanSupplier isFound =
                () -> roles.find(anchor.role(), anchor.taken()).isPresent();
        try {
            run.findViolation(ProgressListener.both(
                    ProgressListener.polling(progress::poll), ProgressListener.cancellingWhen(isFound)));
        } catch (CancellationException e) {
            if (!isFound.getAsBoolean()) {
                throw e;
            }
        } catch (RunFailedException e) {
            // The timeline up to the failure is still valid.
            return roles;
        }
        return roles;
    }

    private Fault moved(Fault fault, Duration at, int original, int now) {
        return RecordEdit.with((Record) fault, "at", at)
                .map(Fault.class::cast)
                .orElse(fault)
                .aimed(target -> swapped(target, original, now));
    }

    private NodeTarget swapped(NodeTarget target, int original, int now) {
        int machine = MachineTargets.id(target);
        Cluster cluster = extended.cluster();
        if (machine >= 0 && cluster.isReplica(original) && cluster.isReplica(now)) {
            int before = cluster.machineOf(original);
            int after = cluster.machineOf(now);
            return MachineTargets.machine(machine == before ? after : machine == after ? before : machine);
        }
        if (target.isRole() || (target.id() != original && target.id() != now)) {
            return target;
        }
        return NodeTarget.node(target.id() == original ? now : original);
    }
}
