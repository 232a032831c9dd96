package dev.lockstep.node;

/** An event that only helps to explain a run. Fault triggers do not match it, so emitting it never changes the run. */
@Internal
public interface DiagnosticEvent extends ProtocolEvent {}
