/**
 * A kit for leader-based replicated logs. A protocol, or the adapter of a library, extends
 * {@link dev.lockstep.replication.ReplicationProtocol} and implements only the server.
 *
 * <p>The server receives a {@link dev.lockstep.replication.ClientMessage} for each operation and each
 * {@link dev.lockstep.replication.GroupAction}, and replies. It reports its activity as
 * {@link dev.lockstep.replication.ReplicaEvent}s, which drive the invariants, roles and metrics. A
 * {@link dev.lockstep.replication.ReplicaState} adds client sessions and these events to any
 * {@link dev.lockstep.replication.StateMachine}. A node written for Lockstep uses it through a
 * {@link dev.lockstep.replication.LogApplier}, and delays its votes with a {@link dev.lockstep.replication.GroupCommit}.
 *
 * <p>Simulated threads call these classes, which are not rewritten. They therefore take no locks and have no mutable
 * static state.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.replication;

import org.jspecify.annotations.NullMarked;
