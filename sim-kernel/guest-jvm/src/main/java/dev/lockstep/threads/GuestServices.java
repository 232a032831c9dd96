package dev.lockstep.threads;

import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import java.util.function.Consumer;

/**
 * Connects a {@link ThreadedGuest} to the network and to the observers. Any of its simulated threads may call these methods, and none
 * of them blocks. Time, randomness and files need no service: the guest uses the JDK's classes.
 *
 * <p>Messages and events must be Lockstep's own types, or records of primitives, strings, enums, arrays, lists, JDK values and other
 * such records.
 */
public interface GuestServices {
    /** Returns the id of this node. */
    int id();

    /** Sends a message. The message is buffered until all of the node's threads are blocked. */
    void send(int to, Message message);

    /** Reports an event to the observers. */
    void emit(ProtocolEvent event);

    /**
     * Reports an event once all preceding file writes are durable. That takes a sync of each changed file and
     * directory, or 30 seconds of background writeback. The event is discarded if the node crashes first.
     */
    void emitWhenDurable(ProtocolEvent event);

    /** Charges modeled CPU time; see {@link dev.lockstep.node.NodeContext#charge}. */
    void charge(CpuWork work, int times);

    /** Records a "sometimes" assertion; see {@link dev.lockstep.node.NodeContext#sometimes}. */
    void sometimes(boolean condition, String name);

    /**
     * Terminates the process because of a fatal error, and does not return. After a disk error or a shutdown request,
     * the exit is expected, and the node restarts when the fault ends. Otherwise the run ends with a
     * {@code node-failed} violation that describes the cause.
     */
    void abort(Throwable cause);

    /**
     * Registers a listener for every exception that the guest logs at level INFO or above. The listener runs on the
     * logging thread. Use it to detect failures that a library catches.
     */
    void onLoggedException(Consumer<Throwable> listener);
}
