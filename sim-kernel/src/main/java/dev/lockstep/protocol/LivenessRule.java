package dev.lockstep.protocol;

import dev.lockstep.node.ProtocolEvent;
import org.jspecify.annotations.Nullable;

/**
 * What a protocol owes while only a {@link Core} is healthy, where that depends on the state of the run. Derive it from events,
 * not from the nodes' code.
 */
public interface LivenessRule {

    /** The {@link #position} of a replica that need not catch up. */
    long EXEMPT = -1;

    /** Called with every event of the run, in order. */
    void follow(long timeNanos, int node, ProtocolEvent event);

    /**
     * Why this core owes no progress at the moment, or null if it does. This replaces the test against {@link Protocol#quorum}, so it
     * must also say if the core is no quorum.
     */
    @Nullable
    String obstacle(Core core);

    /** How far a replica of the core has come, such as its commit index. One that is behind another must advance. */
    default long position(int replica, Core core) {
        return EXEMPT;
    }

    /** What {@link #position} returns, for reports. */
    default String positionName() {
        return "position";
    }
}
