package dev.lockstep.replication;

import dev.lockstep.node.DiagnosticEvent;

/** Identifies the operation of an entry that executes no write. It precedes the entry's {@link ReplicaEvent.Applied}. */
record ReadOrRetry(long index, long operationId, boolean isRead) implements DiagnosticEvent {}
