package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Purpose;

/** The purposes for which Raft's nodes use random numbers. */
@Internal
public enum RaftPurpose implements Purpose {
    /** The randomized election timeout (§5.2). */
    ELECTION_TIMEOUT,
    /** The nonce that distinguishes the incarnations of a client. */
    CLIENT_NONCE,
    /** The server that a client contacts first. */
    FIRST_SERVER,
    /** The id of a server's first read index request. */
    FIRST_QUESTION,
    /** The order in which a client probes the servers for the leader. */
    SEARCH_ORDER,
    /** The offset of a server's ticks. */
    TICK_PHASE,
    /** The jitter of a client's retry timeout. */
    BACKOFF
}
