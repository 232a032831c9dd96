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
    /** The id of the node. */
    int id();

    /** Sends a message. It leaves when all threads of the node are waiting. */
    void send(int to, Message message);

    /** Reports an event to the observers. */
    void emit(ProtocolEvent event);

    /** Reports an event once all file writes so far are durable. If the node crashes before that, it is never reported. */
    void emitWhenDurable(ProtocolEvent event);

    /** Spends modeled CPU time, as {@link dev.lockstep.node.NodeContext#charge}. */
    void charge(CpuWork work, int times);

    /** A "sometimes" assertion, as in {@link dev.lockstep.node.NodeContext#sometimes}. */
    void sometimes(boolean condition, String name);

    /**
     * Ends the process because of a fatal error, and does not return. After a disk error or a request to stop, that is expected, and the
     * node restarts when the fault ends. Otherwise the run ends with the violation {@code node-failed}, which describes the cause.
     */
    void abort(Throwable cause);

    /**
     * Passes every exception that the guest logs at level INFO or above to a listener, on the thread that logs it. This reveals failures
     * that a library catches.
     */
    void onLoggedException(Consumer<Throwable> listener);
}
