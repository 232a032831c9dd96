package dev.lockstep.host;

/** What a node can do to fire a triggered fault. Each constant says how its types are named. */
public enum TriggerPoint {
    /** It emits an event: the simple name of its class. Each start of a node also counts, as {@code Started}. */
    EMIT,
    /** A message leaves it for another node, after the CPU time of the callback: {@link dev.lockstep.node.Message#kindName}. */
    SEND,
    /** It handles a message from any source: {@link dev.lockstep.node.Message#kindName}. */
    RECEIVE,
    /** It handles a timer: {@link dev.lockstep.node.Timer#name}. */
    TIMEOUT,
    /**
     * It changes its storage: the simple class name of the value that it puts or appends, or else {@code remove}, {@code
     * truncate} or {@code discardBefore}.
     */
    WRITE,
    /** It starts to make its writes durable: {@code sync} or {@code force}. */
    SYNC
}
