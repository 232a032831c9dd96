package dev.lockstep.protocol;

import dev.lockstep.node.Internal;

/**
 * A protocol with options under which recovery has no fixed deadline. Generators do not introduce such options if the
 * user has set a deadline or requires every check to be decided.
 */
@Internal
public interface SlowRecovery {

    /** Returns whether these options can delay the recovery from a fault far beyond the protocol's timeouts. */
    boolean mayRecoverSlowly(Record options);
}
