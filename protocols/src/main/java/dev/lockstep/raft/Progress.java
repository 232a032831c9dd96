package dev.lockstep.raft;

import static dev.lockstep.node.NodeAssertions.check;
import static dev.lockstep.node.NodeAssertions.checkAtMost;
import static dev.lockstep.node.NodeAssertions.checkBelow;
import static dev.lockstep.node.NodeAssertions.checkEqual;
import static dev.lockstep.node.NodeAssertions.checkSame;

import org.jspecify.annotations.Nullable;

/**
 * A follower's replication progress as seen by the leader, with flow control and loss recovery. The three states are
 * those of etcd-raft and TiKV. All transitions are in this class:
 *
 * <pre>
 *   from       to         when
 *   (new)      REPLICATE  a new leader assumes that the follower's log matches its own (Figure 2)
 *   PROBE      REPLICATE  the follower accepts a message sent since the last rejection
 *   REPLICATE  PROBE      the follower rejects a message; the entries in flight are resent (§5.3)
 *   REPLICATE  PROBE      the follower misses several consecutive heartbeats
 *   any        SNAPSHOT   the follower needs compacted entries (§7)
 *   SNAPSHOT   PROBE      the follower has installed the snapshot, or turns out not to need it
 * </pre>
 *
 * <p>In PROBE, at most one message with entries is outstanding. In REPLICATE, messages are pipelined up to the window
 * (dissertation 10.2.2). A follower rejects everything after a gap, so one loss causes all in-flight entries to be
 * resent. The window therefore restarts at one message and grows by one per acknowledged message, as in TCP slow start.
 *
 * <p>Heartbeats continue in every state and never retransmit entries. An unresponsive follower thus receives no entry
 * twice, and its first response shows where to resume. Unlike MicroRaft's, heartbeats do not back off, because they
 * suppress elections.
 */
final class Progress {

    /** How the leader sends to the follower. */
    enum State {
        PROBE,
        REPLICATE,
        SNAPSHOT
    }

    /** A node cannot see its connections, so this many unanswered heartbeats count as a broken one. */
    private static final int DISCONNECTED_HEARTBEATS = 3;

    private final InFlight inFlight = new InFlight();
    private State state = State.REPLICATE;
    private long nextIndex;
    /** Like matchIndex, but a rejection resets it, because the follower may have lost its log. */
    private long acknowledgedIndex;
    /** Responses to rounds before this one are stale. */
    private long validRound;
    /**
     * The limit on messages in flight in REPLICATE. It drops to 1 on a rejection, and grows with each acknowledged
     * message.
     */
    private int maxInflight = Integer.MAX_VALUE;
    /**
     * The first round of the follower's current membership. Earlier rounds went to a former member, which may have lost
     * its disk since.
     */
    private final long firstRound;
    /** In PROBE, whether a probe is outstanding. */
    private boolean probeSent;
    /** The snapshot transfer in progress; non-null only in SNAPSHOT. */
    private SnapshotSender.@Nullable Transfer transfer;

    /** Whether no message in the current interval has made the next heartbeat unnecessary. */
    private boolean heartbeatDue = true;
    /** The number of heartbeats sent since the last response. */
    private int missedHeartbeats;
    /** The number of heartbeat intervals since the follower last appeared disconnected. */
    private long connectedIntervals;

    /**
     * Starts tracking a follower, given the leader's last index. Responses to rounds before {@code firstRound} are
     * ignored.
     *
     * <p>etcd and TiKV start in PROBE. Most followers of a new leader are up to date, so starting in REPLICATE commits
     * the first client requests one round trip earlier.
     */
    Progress(long lastIndex, long firstRound) {
        nextIndex = lastIndex + 1;
        validRound = firstRound;
        this.firstRound = firstRound;
    }

    State state() {
        return state;
    }

    /** Returns nextIndex (Figure 2). */
    long nextIndex() {
        return nextIndex;
    }

    long acknowledgedIndex() {
        return acknowledgedIndex;
    }

    /** Returns whether the follower has yet to acknowledge entries, a probe or a snapshot. */
    boolean awaitsAcknowledgement() {
        return state != State.REPLICATE || acknowledgedIndex < nextIndex - 1;
    }

    /** Returns whether a heartbeat was sent since the last response. */
    boolean awaitsHeartbeatResponse() {
        return missedHeartbeats > 0;
    }

    /** Returns the snapshot transfer in progress, or null. */
    SnapshotSender.@Nullable Transfer transfer() {
        return transfer;
    }

    /** Returns whether a round was sent after the last rejection. */
    boolean isCurrent(long round) {
        return round >= validRound;
    }

    /** Returns whether a round was sent since the leader started tracking this follower. */
    boolean isSinceFirstRound(long round) {
        return round >= firstRound;
    }

    /** Returns whether a message with entries may be sent now, given the limits on entries and bytes in flight. */
    boolean hasRoom(int maxEntries, long maxBytes) {
        return switch (state) {
            case PROBE -> !probeSent;
            case REPLICATE ->
                inFlight.messages() < maxInflight && inFlight.entries() < maxEntries && inFlight.bytes() < maxBytes;
            case SNAPSHOT -> false;
        };
    }

    /** Returns whether a message with entries may be sent now, given all limits of the window. */
    boolean hasRoom(ReplicationOptions limits) {
        boolean isFull = state == State.REPLICATE
                && limits.pipelineMessages() > 0
                && inFlight.messages() >= limits.pipelineMessages();
        return !isFull && hasRoom(limits.pipelineEntries(), limits.pipelineBytes());
    }

    /** Asserts that the limits allow a message of this size now. */
    void checkWithin(ReplicationOptions limits, int entries, long bytes) {
        checkAtMost(entries, limits.maxBatchEntries(), "a message has at most maxBatchEntries");
        checkAtMost(entries, bytes, "the window counts the bytes of all entries");
        check(entries <= 1 || bytes <= limits.maxBatchBytes(), "only a single entry may exceed maxBatchBytes");
        if (entries > 0 && state == State.REPLICATE) {
            checkBelow(inFlight.entries(), limits.pipelineEntries(), "sending stops at pipelineEntries");
            checkBelow(inFlight.bytes(), limits.pipelineBytes(), "sending stops at pipelineBytes");
            check(
                    limits.pipelineMessages() == 0 || inFlight.messages() < limits.pipelineMessages(),
                    "sending stops at pipelineMessages");
        }
    }

    /** Records a sent message that ends at {@code lastIndex}. It may have no entries. */
    void sent(long lastIndex, int entries, long bytes) {
        checkEqual(lastIndex, nextIndex - 1 + entries, "a message continues at nextIndex");
        if (entries > 0) {
            check(hasRoom(Integer.MAX_VALUE, Long.MAX_VALUE), "entries are sent only while the window is open");
            inFlight.add(lastIndex, entries, bytes);
            check(entries <= inFlight.entries() && bytes <= inFlight.bytes(), "a sent message occupies the window");
            nextIndex = lastIndex + 1;
        }
        probeSent = true;
    }

    /**
     * Records that the follower accepted a message of {@code round}, and has durably stored the leader's log up to
     * {@code matchIndex}.
     */
    void accepted(long matchIndex, long round) {
        recordResponse();
        nextIndex = Math.max(nextIndex, matchIndex + 1);
        maxInflight = (int) Math.min(Integer.MAX_VALUE, (long) maxInflight + inFlight.freeUpTo(matchIndex));
        acknowledgedIndex = Math.max(acknowledgedIndex, matchIndex);
        checkBelow(matchIndex, nextIndex, "acknowledged entries are not sent again");
        if (state == State.PROBE && isCurrent(round)) {
            state = State.REPLICATE;
        }
    }

    /**
     * Handles a rejection: the logs match at most up to {@code agreedIndex}. Moves nextIndex back, and ignores
     * responses to rounds before {@code nextRound}. The other in-flight messages will be rejected too, and must not
     * each trigger a retransmission.
     */
    void rejected(long agreedIndex, long nextRound) {
        checkAtMost(validRound, nextRound, "an outdated round never becomes valid again");
        recordResponse();
        nextIndex = agreedIndex + 1;
        validRound = nextRound;
        inFlight.clear();
        maxInflight = 1;
        acknowledgedIndex = 0;
        probeSent = false;
        if (state == State.REPLICATE) {
            state = State.PROBE;
        }
    }

    /** Records a response of any kind. */
    void recordResponse() {
        missedHeartbeats = 0;
    }

    /** Records a sent heartbeat. If the follower is unresponsive, pauses replication until it responds. */
    void heartbeat(int maxMissed) {
        if (state == State.REPLICATE && isUnresponsive(maxMissed)) {
            state = State.PROBE;
            probeSent = true;
        }
        connectedIntervals = isUnresponsive(DISCONNECTED_HEARTBEATS) ? 0 : connectedIntervals;
        missedHeartbeats++;
    }

    long connectedIntervals() {
        return connectedIntervals;
    }

    /**
     * Returns whether at least {@code maxMissed} consecutive heartbeats got no response. A limit of 0 disables the
     * check.
     */
    boolean isUnresponsive(int maxMissed) {
        return maxMissed > 0 && missedHeartbeats >= maxMissed;
    }

    /** Returns whether a heartbeat is due because no message has replaced it in the current interval. */
    boolean isHeartbeatDue() {
        return heartbeatDue;
    }

    /** Records that a message just sent replaces the next heartbeat. */
    void skipNextHeartbeat() {
        heartbeatDue = false;
    }

    /** Starts a heartbeat interval. The next heartbeat is due unless another message replaces it. */
    void startInterval() {
        connectedIntervals++;
        heartbeatDue = true;
    }

    /** Enters SNAPSHOT, replacing any transfer in progress (§7). */
    void becomeSnapshot(SnapshotSender.Transfer newTransfer) {
        state = State.SNAPSHOT;
        transfer = newTransfer;
        inFlight.clear();
    }

    /** Leaves SNAPSHOT for PROBE. */
    void finishSnapshot() {
        checkSame(state, State.SNAPSHOT, "only a snapshot transfer in progress ends");
        checkEqual(inFlight.messages(), 0, "no entries are in flight during a snapshot transfer");
        state = State.PROBE;
        transfer = null;
        probeSent = false;
    }
}
