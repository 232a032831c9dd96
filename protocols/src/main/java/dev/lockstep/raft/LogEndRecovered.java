package dev.lockstep.raft;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;

/**
 * Follows {@link RaftEvent.Recovered} with the term of the last entry, which may be in the snapshot. Only runs with
 * {@code RuntimeFeature.PROMISE_CHECKS} have this event, and only they check the election restriction directly.
 */
@Internal
public record LogEndRecovered(long lastTerm) implements DiagnosticEvent {}
