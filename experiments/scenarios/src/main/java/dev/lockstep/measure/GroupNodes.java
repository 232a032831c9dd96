package dev.lockstep.measure;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Cluster;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;

/**
 * The nodes of one group. Its checks receive events with the ids that nodes have in the group, but faults name the ids of the run.
 *
 * @param idInRun maps an id of the group to the id of the run
 * @param isMember tests an id of the run
 */
@Internal
public record GroupNodes(Cluster run, Cluster group, IntUnaryOperator idInRun, IntPredicate isMember) {}
