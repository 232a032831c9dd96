/**
 * Queueing models that validate the simulator. {@link dev.lockstep.queueing.QueueProtocol} replies to each operation
 * after a random service time. It uses the same workloads, network, inboxes and measurement code as any other protocol,
 * so these can be checked against the closed forms in {@link dev.lockstep.queueing.QueueTheory}.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.queueing;

import org.jspecify.annotations.NullMarked;
