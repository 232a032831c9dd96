package dev.lockstep.host;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.ThreadDelay;
import java.util.List;

/**
 * The runtime that executes nodes, as seen by the workloads and faults that act on a run from outside.
 *
 * <p>Nodes are numbered from 0 in the order in which they were added. Every method that takes a node throws
 * {@link IllegalArgumentException} if there is no such node.
 */
public interface Host {

    /** Returns the number of nodes. */
    int nodeCount();

    /** Returns the number of earlier runs that left state on this host's disks; 0 unless disks outlive a run. */
    default int earlierRuns() {
        return 0;
    }

    /** Returns the true time since the start of the run, in nanoseconds. */
    long nowNanos();

    /** Returns the seed of the run. */
    long seed();

    /**
     * Schedules an action at the given true time.
     *
     * @throws IllegalArgumentException if {@code atNanos < nowNanos()}
     */
    void schedule(long atNanos, HostAction action);

    /**
     * Reports every trigger point to a listener from now on.
     *
     * @throws UnsupportedOperationException if this host does not run in virtual time
     */
    @Internal
    default void addTriggerListener(TriggerListener listener) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support triggered faults");
    }

    /**
     * Runs an action directly after the current event, before all other events of this instant. For use by a
     * {@link TriggerListener}.
     *
     * @throws UnsupportedOperationException if this host does not run in virtual time
     */
    @Internal
    default void followUp(HostAction action) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support triggered faults");
    }

    /**
     * Modifies the network model while no transmission is using it.
     *
     * @param change the modification, which runs before this method returns
     */
    @Internal
    default void changeNetwork(Runnable change) {
        change.run();
    }

    /**
     * Delivers a message from outside the system to a node, at the current time. The sender is
     * {@link dev.lockstep.node.NodeContext#ENVIRONMENT}. The message is lost if the node is down.
     */
    void input(int node, Message message);

    /**
     * Publishes an event that no node emitted, such as an invocation or a fault.
     *
     * @param node the node that the event concerns, or -1 if it concerns several nodes or none
     */
    void publish(int node, ProtocolEvent event);

    /** Returns whether the node is up. */
    boolean isUp(int node);

    /**
     * Returns the modeled CPU time that a node has used, in nanoseconds, or a negative value if this host does not
     * model it.
     */
    @Internal
    default long cpuNanos(int node) {
        return -1;
    }

    /**
     * Returns the modeled time that a node's disk has spent writing, in nanoseconds, or a negative value if this host
     * does not model it.
     */
    @Internal
    default long diskNanos(int node) {
        return -1;
    }

    /** Starts to measure the {@link #serviceTimes} of the nodes with ids below {@code count}. Call this before the run. */
    @Internal
    default void measureServiceTimes(int count) {}

    /** Returns the totals of a node, which are zero if this host does not measure them. */
    @Internal
    default ServiceTimes serviceTimes(int node) {
        return ServiceTimes.NONE;
    }

    /** Crashes a node, discarding its object, timers, inbox and unsent messages. Does nothing if the node is down. */
    void crash(int node, DiskFate fate);

    /**
     * Ends a node's process while its machine keeps running. All writes survive. In virtual time, the machine also
     * closes the node's sockets, and refuses connections until the restart. Does nothing if the node is down.
     */
    @Internal
    default void kill(int node) {
        crash(node, DiskFate.KEEP);
    }

    /**
     * Resets the connections of a node with a peer, or with {@link dev.lockstep.node.SocketStack#ALL_PEERS}.
     *
     * @return whether that had an effect
     * @throws UnsupportedOperationException if this host does not run in virtual time
     */
    @Internal
    default boolean resetConnections(int node, int peer) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support resetConnection");
    }

    /** Restarts a node from the surviving contents of its storage. Does nothing if the node is up. */
    void restart(int node);

    /**
     * Pauses a node, as a long garbage collection or a VM migration does. The node handles no events, while its inbox
     * fills and its clocks keep running. Pauses nest: the node continues once each has been resumed. A crash ends all
     * pauses.
     */
    void pause(int node);

    /** Ends one pause. Does nothing if the node is not paused. */
    void resume(int node);

    /**
     * Scales a node's CPU costs from now on. A lower factor also applies to the rest of a slowed callback.
     *
     * @param factor the positive multiplier of the cost model's times; above 1 is slower
     */
    void setCpuFactor(int node, double factor);

    /**
     * Returns the active delays of a node's threads, for the caller to change.
     *
     * @throws UnsupportedOperationException if this host does not run in virtual time
     */
    @Internal
    default List<ThreadDelay> threadDelays(int node) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support slowThreads");
    }

    /** Scales a node's disk latency from now on. A factor above 1 is slower. A lower factor also applies to slowed syncs in progress. */
    void setDiskFactor(int node, double factor);

    /** Announces that a node's disk may hang. A host tracks syncs in progress only then, because that takes time. */
    @Internal
    default void expectDiskHang(int node) {}

    /**
     * Sets whether a node's disk hangs. The syncs that the node starts meanwhile wait until the hang ends, as do those
     * in progress that it started after {@link #expectDiskHang}.
     *
     * @throws UnsupportedOperationException unless this host is a simulation
     */
    @Internal
    default void setDiskHung(int node, boolean isHung) {
        throw new UnsupportedOperationException("only a simulated disk can hang");
    }

    /** Returns the number of syncs of a node that a hang has held. */
    @Internal
    default long hungSyncs(int node) {
        return 0;
    }

    /**
     * Sets whether writes to a node's disk fail. Only code that checks {@link dev.lockstep.node.Storage#isFailing}
     * notices, as the guests of {@code dev.lockstep.hosting} do.
     *
     * @throws UnsupportedOperationException if this host does not support disk faults; all built-in hosts do
     */
    default void setDiskFailing(int node, boolean failing) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support disk faults");
    }

    /**
     * Returns the durable contents of a node's disk.
     *
     * @throws UnsupportedOperationException if this host does not run in virtual time
     */
    @Internal
    default SyncedData syncedData(int node) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support faults of synced data");
    }

    /** Steps a node's time-of-day clock forwards or backwards. Its monotonic clock and timers are unaffected. */
    void stepClock(int node, long nanos);

    /**
     * Sets the drift of a node's clocks relative to true time. A positive drift makes them run fast.
     *
     * @param partsPerMillion between -500,000 and 1,000,000; a poor crystal oscillator drifts by 100
     */
    void setClockDrift(int node, double partsPerMillion);
}
