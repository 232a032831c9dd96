package dev.lockstep.shrink;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.groups.GroupIds;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.workload.Script;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shrinks the groups of a scenario, and its faults on machines and on roles of groups. */
final class GroupSimplifier {

    /** The number of groups or targets to try, so that the number of runs does not grow with the cluster. */
    private static final int MAX_CHOICES = 8;

    private final Scenario scenario;
    private final GroupIds ids;

    GroupSimplifier(Scenario scenario) {
        this.scenario = scenario;
        this.ids = GroupIds.of(scenario.groups(), scenario.cluster());
    }

    /** Returns single groups as clusters of their own, and then scenarios with only the first groups. */
    Stream<ScenarioEditor> fewerGroups() {
        int groups = ids.groups();
        if (groups == 1) {
            return Stream.empty();
        }
        IntStream counts = IntStream.concat(
                IntStream.iterate(2, count -> count < groups, count -> 2 * count), IntStream.of(groups - 1));
        return Stream.concat(
                likelyGroups().mapToObj(group -> keeping(group, 1)),
                counts.filter(count -> count > 1).distinct().mapToObj(count -> keeping(0, count)));
    }

    /** Returns a few groups, beginning with those that the steps name. */
    private IntStream likelyGroups() {
        IntStream ofFaults = scenario.faults().faults().stream()
                .flatMap(fault -> fault.targets().stream())
                .filter(target -> MachineTargets.id(target) < 0)
                .mapToInt(target -> target.isRole() ? GroupRole.of(target).group() : ids.groupOf(target.id()));
        IntStream named =
                IntStream.concat(scenario.administration().stream().mapToInt(ScheduledAction::group), ofFaults);
        return IntStream.concat(named, IntStream.range(0, ids.groups()))
                .distinct()
                .limit(MAX_CHOICES);
    }

    /**
     * Keeps consecutive groups. Several begin at group 0, which preserves their placement. A single one needs no
     * machines.
     */
    private ScenarioEditor keeping(int first, int count) {
        int clients = count * ids.one().clients();
        Function<NodeTarget, @Nullable NodeTarget> moved = target -> moved(target, first, count);
        List<Fault> faults = scenario.faults().faults().stream()
                .flatMap(fault ->
                        FaultType.handler(fault).restrict(fault, target -> moved.apply(target) != null).stream())
                .map(fault -> fault.aimed(target -> Objects.requireNonNull(moved.apply(target))))
                .toList();
        return scenario.edit()
                .groups(count)
                .nodes(count * ids.one().replicas())
                .clients(clients)
                .machines(count == 1 ? null : scenario.machines())
                .workload(
                        scenario.workload() instanceof Script script
                                ? ScriptSimplifier.forClients(script, clients)
                                : scenario.workload())
                .faults(new FaultPlan(faults))
                .administration(scenario.administration().stream()
                        .filter(action -> action.group() >= first && action.group() < first + count)
                        .map(action -> new ScheduledAction(action.at(), action.action(), action.group() - first))
                        .toList());
    }

    /** Returns a target's equivalent among the groups that are kept, or null if it has none. */
    private @Nullable NodeTarget moved(NodeTarget target, int first, int count) {
        int machine = MachineTargets.id(target);
        if (machine >= 0) {
            return count > 1 ? target : replicaOn(machine, first);
        }
        int group = (target.isRole() ? GroupRole.of(target).group() : ids.groupOf(target.id())) - first;
        if (group < 0 || group >= count) {
            return null;
        } else if (target.isRole()) {
            return count > 1 ? target : NodeTarget.of(GroupRole.of(target).role());
        }
        int size = ids.one().replicas();
        int local = ids.within(target.id());
        return NodeTarget.node(local < size ? group * size + local : count * size + (local - size) * count + group);
    }

    private @Nullable NodeTarget replicaOn(int machine, int group) {
        return IntStream.range(0, ids.one().replicas())
                .filter(local -> ids.all().machineOf(ids.inRun(group, local)) == machine)
                .mapToObj(NodeTarget::node)
                .findFirst()
                .orElse(null);
    }

    /** Returns scenarios in which one target is narrowed: a role to an id, or a machine to one of its replicas. */
    Stream<ScenarioEditor> narrowerTargets() {
        List<Fault> faults = scenario.faults().faults();
        return IntStream.range(0, faults.size())
                .boxed()
                .flatMap(index -> narrowed(faults.get(index)).map(fault -> {
                    List<Fault> changed = new ArrayList<>(faults);
                    changed.set(index, fault);
                    return scenario.edit().faults(new FaultPlan(changed));
                }));
    }

    private Stream<Fault> narrowed(Fault fault) {
        return fault.targets().stream()
                .filter(GroupSimplifier::needsGroups)
                .distinct()
                .limit(MAX_CHOICES)
                .flatMap(wide -> choices(wide)
                        .limit(MAX_CHOICES)
                        .map(narrow -> fault.aimed(target -> target.equals(wide) ? narrow : target)));
    }

    private Stream<NodeTarget> choices(NodeTarget target) {
        if (MachineTargets.id(target) >= 0) {
            return MachineTargets.nodes(target, ids.all());
        }
        int group = GroupRole.of(target).group();
        return IntStream.range(0, ids.one().replicas())
                .map(local -> ids.inRun(group, local))
                .mapToObj(replica -> MachineTargets.isMachine(target)
                        ? MachineTargets.machine(ids.all().machineOf(replica))
                        : NodeTarget.node(replica));
    }

    /** Returns whether a target is a machine, or a role in a group other than the first. */
    static boolean needsGroups(NodeTarget target) {
        return MachineTargets.isMachine(target)
                || (target.isRole() && GroupRole.of(target).group() > 0);
    }
}
