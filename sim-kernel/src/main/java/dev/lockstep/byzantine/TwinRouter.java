package dev.lockstep.byzantine;

import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;

/** Decides with which nodes each of a node's two instances communicates. */
interface TwinRouter {

    int FIRST = 0;
    int SECOND = 1;

    /**
     * Returns whether an instance handles a message from another node.
     *
     * @param message as it arrived, which is a {@link ToSecond} if it comes from another node's second instance
     */
    boolean receives(NodeContext host, int twin, int from, Message message);

    /** Sends, postpones or discards a message of an instance. */
    void send(NodeContext host, int twin, int to, Message message);

    /** Called with each value that the second instance writes to its storage. */
    default void stored(Object value) {}

    /** Called at the end of each callback. */
    default void flush(NodeContext host) {}

    /** Returns whether an instance may receive what no correct node could, such as the votes for its twin's proposal. */
    default boolean misleadsTwins() {
        return false;
    }
}
