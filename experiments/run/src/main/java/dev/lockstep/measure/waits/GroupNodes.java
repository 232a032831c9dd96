package dev.lockstep.measure.waits;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultType;
import dev.lockstep.protocol.Cluster;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * The nodes of one group. Its checks receive events with group-local node ids, whereas faults use run-wide ids.
 *
 * @param idInRun maps a group-local id to its run-wide id
 * @param isMember tests whether a run-wide id belongs to the group
 */
public record GroupNodes(Cluster run, Cluster group, IntUnaryOperator idInRun, IntPredicate isMember) {

    /** Returns whether a fault may act on a node or link of the group. */
    boolean isAffectedBy(Fault fault) {
        return FaultType.of(fault).scope() != FaultType.Scope.PLAN
                && (fault.targets().isEmpty()
                        || fault.targets().stream().anyMatch(target -> target.isRole() || isMember.test(target.id())));
    }
}
