package dev.lockstep.raft;

/** What a server does while it syncs log entries. It sends nothing to other servers while it syncs its term and vote. */
public enum Persistence {
    /** The server handles nothing until the sync completes, not even client requests and their timeouts. */
    BLOCKING,
    /**
     * The server keeps running. Messages that depend on the entries being durable are sent when the sync completes. A
     * leader with a stalled disk keeps leading and serves reads, but replicates its next batch only when the sync ends.
     */
    BACKGROUND,
    /**
     * The server exchanges no messages with other servers until the sync completes, not even heartbeats, and applies
     * nothing. It still accepts client requests and times them out. It then handles all that has arrived as one batch.
     * A leader sends before it syncs, and a follower afterwards.
     */
    SERIAL
}
