package dev.lockstep.realtime;

import dev.lockstep.node.Message;

/** What lies in the inbox of a node. */
sealed interface Mail {

    /** Number of crashes of the node before; mail for a life that is over is thrown away. */
    int incarnation();

    /** A message. */
    record Letter(int from, Message message, int incarnation, Runnable release) implements Mail {

        /** The release of a message that occupies no buffer of a transport. */
        static final Runnable UNBUFFERED = () -> {};

        Letter(int from, Message message, int incarnation) {
            this(from, message, incarnation, UNBUFFERED);
        }
    }

    /** The time that the node wanted to be woken at has come. */
    record WakeUp(int incarnation, long atNanos) implements Mail {}
}
