package dev.lockstep.host;

/** The node actions that can fire a triggered fault. Each constant documents the type name that a trigger matches. */
public enum TriggerPoint {
    /**
     * The node emits an event. The type is the event's simple class name, such as {@code LeaderElected}, or the name of
     * an application's event. Each start of a node also counts, as {@code Started}.
     */
    EMIT,
    /**
     * A message leaves the node for another node, after the CPU time of the callback. Each receiver is one match. The
     * type is that of the message.
     */
    SEND,
    /** The node handles a message from any source. The type is that of the message. */
    RECEIVE,
    /** The node handles a timer. The type is the timer's constant. */
    TIMEOUT,
    /**
     * The node modifies its storage. The type is the simple class name of the value that it puts or appends, or of its
     * {@code Signed} content, or else {@code remove}, {@code truncate} or {@code discardBefore}.
     */
    WRITE,
    /** The node starts an fsync. The type is {@code sync} or {@code force}. */
    SYNC
}
