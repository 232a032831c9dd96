package dev.lockstep.store;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.scenario.RoleTimeline;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.ScheduledAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Computes the {@link Anchor}s of a run's faults and administrative actions. */
final class Anchoring {

    private Anchoring() {}

    /**
     * Returns an anchor for each fault and administrative action that follows a role change, or null if there is none.
     */
    static @Nullable List<Anchor> of(Run run) {
        RoleTimeline timeline = run.roleTimeline();
        List<Duration> startTimes = new ArrayList<>();
        run.resolvedFaults().faults().stream().map(Fault::at).forEach(startTimes::add);
        run.administration().stream().map(ScheduledAction::at).forEach(startTimes::add);
        GroupIds ids = GroupIds.of(run.scenario().groups(), run.scenario().cluster());
        List<IntPredicate> related = new ArrayList<>();
        run.resolvedFaults().faults().forEach(fault -> related.add(relatedTo(fault, ids)));
        run.administration().forEach(action -> related.add(node -> ids.groupOf(node) == action.group()));
        List<Anchor> anchors = new ArrayList<>();
        for (int i = 0; i < startTimes.size(); i++) {
            int step = i;
            long begin = startTimes.get(i).toNanos();
            timeline.before(begin, related.get(i))
                    .map(taken -> new Anchor(
                            step,
                            taken.role(),
                            taken.count(),
                            taken.node(),
                            Duration.ofNanos(begin - taken.timeNanos())))
                    .ifPresent(anchors::add);
        }
        return anchors.isEmpty() ? null : List.copyOf(anchors);
    }

    /** Selects the nodes whose role changes may anchor a fault: the group or the machine of its first target. */
    private static IntPredicate relatedTo(Fault fault, GroupIds ids) {
        if (ids.groups() == 1 || fault.targets().isEmpty()) {
            return node -> true;
        }
        NodeTarget target = fault.targets().get(0);
        int machine = MachineTargets.id(target);
        if (machine >= 0) {
            return node -> ids.all().isReplica(node) && ids.all().machineOf(node) == machine;
        }
        int group = target.isRole() ? GroupRole.of(target).group() : ids.groupOf(target.id());
        return node -> ids.groupOf(node) == group;
    }
}
