package dev.lockstep.realtime;

import dev.lockstep.node.Message;

/** An item in a node's inbox. */
sealed interface InboxItem {

    /**
     * Returns the incarnation (the number of earlier crashes) that the item is addressed to. Items for a past
     * incarnation are discarded.
     */
    int incarnation();

    /** A message with its sender, and the bytes that it occupies in the receive window. */
    record Envelope(int from, Message message, int incarnation, int windowBytes) implements InboxItem {

        Envelope(int from, Message message, int incarnation) {
            this(from, message, incarnation, 0);
        }
    }

    /** A wake-up that the node requested for its earliest timer. */
    record WakeUp(int incarnation, long atNanos) implements InboxItem {}
}
