package dev.lockstep.threads.scheduler;

/** What a thread has found by an operation that a busy-wait loop would repeat. */
public enum Poll {
    /** A socket that is not ready yet. */
    SOCKET,
    /** A stream that has ended, and so will bring no further input. */
    END_OF_STREAM,
    /** Nothing to do until another thread acts: the thread yields, or finds a queue empty. */
    MEMORY
}
