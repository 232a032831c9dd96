package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import dev.lockstep.node.Timer;

/** The timers of servers and clients. */
@Internal
public enum RaftTimer implements Timer {
    /** The election timeout: no message from a leader arrived, or an election was not decided in time (§5.2). */
    ELECTION,
    /** A leader sends heartbeats to idle followers (§5.2). */
    HEARTBEAT,
    /** A leader checks that a majority is still active (dissertation 6.2). */
    QUORUM,
    /** A leader's batch delay expires. */
    BATCH,
    /** A client retries or abandons pending commands. */
    RETRY,
    /** A client retries or abandons pending reads. */
    READ_RETRY,
    /** A server retries its read index request. */
    READ_INDEX,
    /** A leader aborts a leadership transfer (dissertation 3.10). */
    TRANSFER,
    /** A client retries or abandons pending administrative actions. */
    ACTION_RETRY,
    /** A leader advances the logical clock that expires sessions (dissertation 6.3). */
    SESSION_CLOCK,
    /** A client sends a keep-alive if its session is idle (dissertation 6.3). */
    KEEP_ALIVE,
    /** The oldest request of a member's attached clients times out. */
    REQUEST,
    /** A leader with adaptive timeouts probes the links that have been idle for their heartbeat interval. */
    PROBE,
    /** The throttle of a snapshot transfer admits the next chunk. */
    SNAPSHOT,
    /** A server writes the next part of a background snapshot. */
    COMPACTION
}
