package dev.lockstep.threads;

import dev.lockstep.node.Message;

/**
 * The entry point of a program that uses threads, locks, clocks and files. Each call runs on a new simulated thread and may block. An
 * exception that escapes a call ends the run with the violation {@code node-failed}, and a call that can never return
 * with the violation {@code deadlock}.
 *
 * <p>The class needs a constructor that takes the arguments given to {@link GuestProgram#of}.
 */
public interface ThreadedGuest {
    /** Starts the program, at boot and after each crash. Messages that arrive before this returns are delivered afterwards. */
    void start(GuestServices services) throws Exception;

    /**
     * Handles a message. Corrupted messages are never delivered.
     *
     * @param from id of the sender, or {@link dev.lockstep.node.NodeContext#ENVIRONMENT}
     */
    void receive(int from, Message message) throws Exception;
}
