/**
 * Raft's client (§8 of the paper, chapter 6 of the dissertation). {@link RaftClient} is the node. Its
 * {@link RequestChannel} sends and retries requests, and {@link LeaderSearch} selects the server.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.raft.client;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
