package dev.lockstep.realtime;

import dev.lockstep.host.DropReason;
import dev.lockstep.node.Internal;
import dev.lockstep.node.Message;
import java.util.List;
import java.util.OptionalLong;

/**
 * Brings messages from node to node, after the network of the scenario has decided that and when they arrive. Its methods are
 * called in the order in which they stand here.
 */
public interface Transport extends AutoCloseable {

    /** Where messages arrive. Any thread may call it. */
    interface Receiver {

        /**
         * Takes a message that has come through.
         *
         * @param atNanos the time at which the network lets it arrive, as it was carried; it waits until then
         */
        void receive(int from, int to, long atNanos, Message message);

        /**
         * Takes a message that occupies a buffer of the transport until its receiver reads it.
         *
         * @param release is run once, on any thread, when the node takes the message or the message is dropped
         */
        @Internal
        default void receive(int from, int to, long atNanos, Message message, Runnable release) {
            receive(from, to, atNanos, message);
            release.run();
        }

        /** Counts a message that the transport did not carry. */
        @Internal
        default void dropped(DropReason reason) {}
    }

    /**
     * Begins, before any node does.
     *
     * @param nodes how many there are, with clients
     * @throws IllegalStateException if the machine does not let it
     */
    void open(int nodes, Receiver receiver);

    /** Carries a message. Called by many threads, by that of the sending node as a rule; messages of one link keep their order. */
    void carry(int from, int to, long atNanos, Message message);

    /** The threads that it has at present, for those who measure what a run takes. */
    default List<Thread> threads() {
        return List.of();
    }

    /** Bytes that it has written to sockets so far, if it has any. Any thread may ask. */
    default OptionalLong socketBytes() {
        return OptionalLong.empty();
    }

    /** Ends, and leaves no thread and no port behind. What is under way may be lost. */
    @Override
    void close();

    /** Hands the object over as it is. */
    static Transport memory() {
        return new MemoryTransport();
    }
}
