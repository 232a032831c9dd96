package dev.lockstep.explore.generate;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Deployment;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import java.util.List;

/**
 * The group at which a run aims its listed faults. They are generated as for a single cluster and then moved to this group, so
 * that they are as dense as without groups. With shared machines, most runs extend them to the machines of their targets.
 * Another group has at most one replica on each of those, so its faults are a subset and stay within the fault model.
 *
 * @param hitsMachines whether faults extend to machines
 */
record FocusGroup(GroupIds ids, int group, boolean hitsMachines) {

    private static final double ON_MACHINES = 0.8;

    static FocusGroup of(KeyedDraw draw, Scenario scenario) {
        return new FocusGroup(
                GroupIds.of(scenario.groups(), scenario.cluster()),
                (int) draw.below("focus group", scenario.groups()),
                MachineTargets.areShared(scenario.cluster()) && draw.happens("on machines", ON_MACHINES));
    }

    /** Returns the deployment of one group as a cluster of its own. */
    static Deployment<?> alone(Scenario scenario) {
        return scenario.groups() == 1 ? scenario.deployment() : Deployment.ofOneGroup(scenario);
    }

    /** Moves a schedule that was generated for {@link #alone} to this group. */
    FaultSchedule place(FaultSchedule schedule) {
        if (ids.groups() == 1) {
            return schedule;
        }
        return new FaultSchedule(
                new FaultPlan(place(schedule.faults().faults())),
                schedule.randomFaults(),
                schedule.actions().stream()
                        .map(action -> new ScheduledAction(action.at(), action.action(), group))
                        .toList(),
                schedule.randomActions());
    }

    List<Fault> place(List<Fault> faults) {
        return ids.groups() == 1
                ? faults
                : faults.stream()
                        .map(fault -> onMachines(fault.aimed(this::inRun)))
                        .toList();
    }

    /** Returns whether a fault that was generated for {@link #alone} acts on the process of a client. */
    boolean hitsClient(Fault fault) {
        return fault instanceof NodeFault onNode && isClient(onNode.node());
    }

    boolean isClient(NodeTarget local) {
        return !local.isRole() && ids.one().isClient(local.id());
    }

    private NodeTarget inRun(NodeTarget local) {
        return local.isRole()
                ? new GroupRole(local.toString(), group).target()
                : NodeTarget.node(ids.inRun(group, local.id()));
    }

    /** Extends a fault to machines if this run does so. Faults that have a budget per group stay on their replicas. */
    Fault onMachines(Fault fault) {
        FaultType type = FaultType.of(fault);
        boolean hasBudget = type.category() == FaultType.Category.ATTACKS
                || type.category() == FaultType.Category.CLOCKS
                || FaultType.mayLoseSyncedData(fault);
        return hitsMachines && !hasBudget && !type.injectsFaults() ? fault.aimed(this::machineOf) : fault;
    }

    private NodeTarget machineOf(NodeTarget node) {
        if (node.isRole()) {
            return MachineTargets.machineOf(node);
        }
        return ids.all().isReplica(node.id()) ? MachineTargets.machine(ids.all().machineOf(node.id())) : node;
    }
}
