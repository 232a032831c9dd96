package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;

/**
 * A configured rate limit delays the transfer of state. Clients that depend on the receiver may wait for any length of time.
 *
 * @param receiver the replica that catches up
 */
@Internal
public record RecoveryThrottled(int receiver) implements ProtocolEvent {}
