package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.time.Duration;

/** A built-in protocol that answers its clients before its start-up has ended. */
@Internal
public interface SlowStart {

    /** Returns the time of the run before which the measurement window does not open by itself, and a load without a start waits. */
    Duration readyAt(Record options);
}
