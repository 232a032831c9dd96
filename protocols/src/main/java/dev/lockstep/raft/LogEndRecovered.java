package dev.lockstep.raft;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;

/** Follows {@link RaftEvent.Recovered} with the term of the last entry, which may be in the snapshot. */
@Internal
public record LogEndRecovered(long lastTerm) implements DiagnosticEvent {}
