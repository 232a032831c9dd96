package dev.lockstep.pbft;

import dev.lockstep.node.NodeContext;
import dev.lockstep.pbft.PbftOptions.Persistence;

/**
 * Reports a message that the {@link Journal} releases before all earlier writes are durable. Otherwise the omission would
 * show only if the machine crashed within one sync. It counts the writes itself, independently of the journal's flags.
 */
final class WriteAheadAudit {

    private final boolean persists;
    private long writes;

    /** The number of writes when the latest sync began. */
    private long syncedWrites;

    private long durableWrites;

    /** The number of messages, at the end of the queue, that follow a write that no sync covers yet. */
    private int uncovered;

    WriteAheadAudit(Persistence persistence) {
        persists = persistence != Persistence.MEMORY;
    }

    void onWrite() {
        writes += persists ? 1 : 0;
    }

    void onForce() {
        durableWrites = writes;
    }

    void onSyncStart() {
        syncedWrites = writes;
        uncovered = 0;
    }

    void onSyncEnd() {
        durableWrites = Math.max(durableWrites, syncedWrites);
    }

    void onQueue() {
        uncovered += writes > syncedWrites ? 1 : 0;
    }

    /** Called for a message that bypasses the queue. */
    void onSend(NodeContext context, ReplicaMessage message) {
        if (durableWrites < writes) {
            report(context, message);
        }
    }

    /** Called for a message that leaves the queue ahead of {@code remaining} others. */
    void onDequeue(NodeContext context, ReplicaMessage message, int remaining) {
        if (remaining < uncovered) {
            report(context, message);
        }
    }

    static void report(NodeContext context, ReplicaMessage message) {
        context.emit(new PromiseEvent.SentEarly(message.getClass().getSimpleName()));
    }
}
