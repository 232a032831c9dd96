package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import java.util.function.Supplier;

/**
 * A simulated thread that was waiting when the run ended.
 *
 * @param isStalledCall whether it runs a call of the host that should have returned, and that no socket or disk is
 *     holding up
 * @param waitedNanos how long it has waited
 * @param stack its stack, which is formatted on demand because most runs never show it
 */
@Internal
public record WaitingThread(String name, boolean isStalledCall, long waitedNanos, Supplier<Stack> stack) {

    /**
     * The stack of a waiting thread.
     *
     * @param site the innermost method outside the JDK, or empty if there is none, as in an idle worker of a pool
     * @param frames the innermost frames, each after a line break
     */
    @Internal
    public record Stack(String site, String frames) {}
}
