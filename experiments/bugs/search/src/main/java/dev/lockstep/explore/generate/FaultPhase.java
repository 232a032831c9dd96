package dev.lockstep.explore.generate;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.FaultType;
import dev.lockstep.fault.GroupRole;
import dev.lockstep.fault.MachineTargets;
import dev.lockstep.fault.NodeTarget;
import dev.lockstep.fault.PreviousRoles;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.liveness.Environment;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The fault-injection phase of a generated scenario, which lasts until its first heal. Mutations may add, move and
 * remove faults only in this phase.
 *
 * @param roles the protocol's role names
 */
public record FaultPhase(Cluster cluster, int groups, List<String> roles, FaultTiming times, FaultCatalog catalog) {

    /** Returns the phase of a scenario whose faults are listed explicitly, or empty if it has no such phase. */
    public static Optional<FaultPhase> of(Scenario scenario, FaultCatalog.Factory catalogs) {
        return end(scenario.faults())
                .map(end -> new FaultPhase(
                        scenario.cluster(),
                        scenario.groups(),
                        scenario.deployment().roles().names(),
                        FaultTiming.of(scenario, new Environment(scenario), end),
                        catalogs.of(scenario)));
    }

    /** Returns the time of the first heal, or empty if there is none or it is at time 0. */
    public static Optional<Duration> end(FaultPlan plan) {
        return plan.faults().stream()
                .filter(fault -> FaultType.of(fault) == FaultType.HEAL)
                .map(Fault::at)
                .min(Comparator.naturalOrder())
                .filter(at -> at.toMillis() > 0);
    }

    /** Returns whether a link can lose or duplicate individual messages; in-order links only delay them. */
    public boolean hasDatagrams() {
        return catalog.hasDatagrams();
    }

    public Duration end() {
        return times.healAt();
    }

    /** Returns whether a fault can be removed, moved or repeated without violating the fault model. */
    public boolean isMutable(Fault fault) {
        return FaultType.of(fault).exploration() == FaultType.Exploration.MUTATED
                && fault.window() != null
                && fault.at().compareTo(end()) < 0;
    }

    /** Returns a uniformly distributed time in the phase. */
    public Duration anyTime(KeyedDraw draw, String purpose) {
        return Duration.ofMillis(draw.below(purpose, end().toMillis()));
    }

    /** Returns a random replica, identified by its id or by a current or previous role, or else its shared machine. */
    NodeTarget anyReplica(KeyedDraw draw, String purpose) {
        NodeTarget node = anyNode(draw, purpose);
        if (!MachineTargets.areShared(cluster) || draw.happens("only the replica " + purpose, 0.5)) {
            return node;
        }
        return node.isRole() ? MachineTargets.machineOf(node) : MachineTargets.machine(cluster.machineOf(node.id()));
    }

    private NodeTarget anyNode(KeyedDraw draw, String purpose) {
        if (roles.isEmpty() || draw.happens("by id " + purpose, 0.5)) {
            return NodeTarget.node((int) draw.below(purpose, cluster.replicas()));
        }
        String role = draw.oneOf(purpose, roles);
        String holder = draw.happens("previous " + purpose, 0.25) ? PreviousRoles.previous(role) : role;
        return new GroupRole(holder, (int) draw.below("group " + purpose, groups)).target();
    }

    List<NodeTarget> replicas() {
        return IsolationGenerator.nodes(0, cluster.replicas());
    }

    List<NodeTarget> clients() {
        return IsolationGenerator.nodes(cluster.replicas(), cluster.size());
    }
}
