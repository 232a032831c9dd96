/**
 * Raft's observers: the current leader, metrics of elections, batching, snapshots and membership changes, latency
 * phases, and event descriptions for causal traces.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.raft.measures;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
