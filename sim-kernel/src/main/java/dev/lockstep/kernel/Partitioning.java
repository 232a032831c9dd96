package dev.lockstep.kernel;

import dev.lockstep.host.Network;
import dev.lockstep.node.Internal;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;

/**
 * A division of the nodes into sets that do not affect each other within a window of virtual time.
 *
 * @param count the number of node loops
 * @param nodes the number of nodes; any added beyond these belong to the first node loop
 * @param partitionOf maps a node to its node loop, numbered from 0
 * @param networks creates the network of each node loop; these may be used concurrently
 * @param lookaheadNanos the shortest delay of a message between node loops, or {@link Long#MAX_VALUE} if they exchange
 *     none. A faster message is held until its window has ended
 */
@Internal
public record Partitioning(
        int count, int nodes, IntUnaryOperator partitionOf, Supplier<Network> networks, long lookaheadNanos) {}
