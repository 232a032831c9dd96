/**
 * Protocol-independent support for Byzantine nodes. {@link dev.lockstep.byzantine.Compromises} wraps unmodified,
 * correct nodes: while a Byzantine fault is active, the messages that a node sends and receives pass through its
 * {@link dev.lockstep.protocol.ByzantineBehaviour}.
 *
 * <p>Delay, selective loss and duplication do not depend on message content and are modelled as link faults. Silence is
 * also available here, because a link heals whereas a Byzantine node remains faulty.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.byzantine;

import org.jspecify.annotations.NullMarked;
