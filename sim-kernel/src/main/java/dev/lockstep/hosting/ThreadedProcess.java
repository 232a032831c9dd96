package dev.lockstep.hosting;

import dev.lockstep.node.Internal;
import dev.lockstep.node.ThreadDelay;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain dev.lockstep.node.HostServices#onExit exit action} of a node with simulated threads. At the end of a
 * run, the host first collects the waiting threads and then runs the action, which records their stacks.
 */
@Internal
public interface ThreadedProcess extends Runnable {
    /**
     * Returns the unfinished calls of the host, oldest first, followed by the other threads that wait without a timeout.
     *
     * @param monotonicNanos the node's monotonic time
     */
    List<WaitingThread> waitingThreads(long monotonicNanos);

    /**
     * Returns the method of a busy loop that was past the spin limit when the process ended, and might yet have reached a
     * deadline; null if there was none. Call this after {@link #run}.
     */
    @Nullable
    String unfinishedSpin();

    /** Describes a few calls that have failed only because they are not simulated, and whose exceptions the process has caught. */
    List<String> survivedGaps();

    /** Gives the process the delays of its node's threads. The host changes the list between callbacks. */
    void follow(List<ThreadDelay> delays);
}
