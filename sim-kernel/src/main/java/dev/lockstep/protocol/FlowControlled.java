package dev.lockstep.protocol;

import dev.lockstep.node.Internal;

/** A built-in protocol whose clients limit their requests and retries, unless the scenario turns that off. */
@Internal
public interface FlowControlled {

    /** Returns whether the clients have flow control with these options. */
    default boolean hasFlowControl(Record options) {
        return true;
    }
}
