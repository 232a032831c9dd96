package dev.lockstep.host;

import dev.lockstep.node.Internal;

/**
 * The totals that a node could measure about its own speed.
 *
 * @param syncs the number of syncs started
 * @param syncNanos their duration, on a shared disk with the wait for it, but without any hang
 * @param pendingSyncNanos how long the oldest sync that a fault delays has waited so far
 * @param smallMessages the number of small messages received, whose cost hardly depends on the node's role or load
 * @param receiveNanos the CPU time of receiving those messages, before they are handled
 */
@Internal
public record ServiceTimes(long syncs, long syncNanos, long pendingSyncNanos, long smallMessages, long receiveNanos) {

    public static final ServiceTimes NONE = new ServiceTimes(0, 0, 0, 0, 0);

    /** Combines the totals of two nodes. */
    public ServiceTimes plus(ServiceTimes other) {
        return new ServiceTimes(
                syncs + other.syncs,
                syncNanos + other.syncNanos,
                Math.max(pendingSyncNanos, other.pendingSyncNanos),
                smallMessages + other.smallMessages,
                receiveNanos + other.receiveNanos);
    }

    /** Returns what was added after earlier totals. */
    public ServiceTimes since(ServiceTimes earlier) {
        return new ServiceTimes(
                syncs - earlier.syncs,
                syncNanos - earlier.syncNanos,
                pendingSyncNanos,
                smallMessages - earlier.smallMessages,
                receiveNanos - earlier.receiveNanos);
    }
}
