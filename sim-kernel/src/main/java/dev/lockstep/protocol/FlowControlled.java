package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.time.Duration;

/** A built-in protocol whose clients limit their requests and retries, unless the scenario turns that off. */
@Internal
public interface FlowControlled {

    /** Returns whether the clients have flow control with these options. */
    default boolean hasFlowControl(Record options) {
        return true;
    }

    /** Returns the time after which a client abandons an operation, or zero if it never does. */
    default Duration giveUpAfter(Record options) {
        return Duration.ZERO;
    }

    /** Returns the name of the option that sets {@link #giveUpAfter}. */
    default String giveUpOption() {
        return "giveUpAfter";
    }
}
