package dev.lockstep.raft;

import dev.lockstep.node.DiagnosticEvent;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.ReplicaProgress;

/** A witness has followed the log to a committed index. It applies nothing, so this is its only sign of progress. */
@Internal
public record WitnessAdvanced(long appliedPosition) implements ReplicaProgress.Restored, DiagnosticEvent {}
