package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.util.List;

/** A protocol that sends a bounded number of messages for each operation and each timer, which the check {@code no-storm} verifies. */
@Internal
public interface BoundedTraffic {

    /** Returns the types of the messages that transfer state, whose number depends on its size instead. */
    default List<String> bulkMessages() {
        return List.of();
    }
}
