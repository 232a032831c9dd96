package dev.lockstep.threads.net;

import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;

import dev.lockstep.node.CongestionWindow;

/**
 * Drives the congestion window of a connection from cumulative acknowledgements, and repairs one loss per round trip (RFC 6582).
 * Each duplicate acknowledgement means that one packet has left the network.
 */
final class NewReno {
    private static final long NEVER = Long.MAX_VALUE;

    private final CongestionWindow window;
    private final Outbound out;

    /** The packets that have arrived after a gap. */
    private double duplicates;

    /** The highest sequence number at the last reduction of the window. */
    private long recoveryPoint;

    /** Since when data has waited for the window, not counting the time before the last acknowledgement. */
    private long waitingSinceNanos = NEVER;

    private long waitNanos;
    private long lastAckNanos;
    private boolean isTimedOut;
    private boolean isRepairDue;

    NewReno(CongestionWindow window, Outbound out) {
        this.window = window;
        this.out = out;
    }

    boolean admits() {
        return window.admits(inFlight());
    }

    void sent() {
        window.sent(inFlight());
    }

    /** Shrinks the window if data is about to be sent after an idle period. */
    void resume(long nowNanos, long timeoutNanos) {
        if (!out.isInFlight() && out.canSend()) {
            window.resume(nowNanos - lastAckNanos, timeoutNanos);
        }
    }

    /** Notes whether the window has left data unsent. Data that the peer has no room for does not wait for the window. */
    void finishSending(long nowNanos) {
        waitingSinceNanos = out.canSend() ? Math.min(waitingSinceNanos, nowNanos) : NEVER;
    }

    /** Returns the time that data has waited for the window since the last call. */
    long takeWaitNanos() {
        long nanos = waitNanos;
        waitNanos = 0;
        return nanos;
    }

    void acknowledged(long bytes, long nowNanos, long timeoutNanos) {
        if (waitingSinceNanos != NEVER) {
            // a longer gap is an outage of the link or the peer, not a limit of the window
            waitNanos += Math.min(nowNanos - waitingSinceNanos, timeoutNanos);
            waitingSinceNanos = nowNanos;
        }
        double packets = (double) bytes / PACKET_BYTES;
        boolean wasRecovering = out.acknowledged() - bytes < recoveryPoint;
        window.acknowledged(packets, wasRecovering, nowNanos);
        lastAckNanos = nowNanos;
        isTimedOut &= isRecovering();
        isRepairDue = isRecovering() && !isTimedOut;
        duplicates = wasRecovering && out.isInFlight() ? Math.max(0, duplicates - Math.max(0, packets - 1)) : 0;
    }

    void duplicateAcknowledged() {
        if (!isTimedOut && ++duplicates >= Connection.DUPLICATE_ACKS && !isRecovering()) {
            reduce();
            isRepairDue = true;
        }
    }

    void timedOut() {
        reduce();
        window.timedOut();
        duplicates = 0;
        isTimedOut = true;
        isRepairDue = false;
    }

    /** Returns true once each time that the oldest packet must be retransmitted. */
    boolean takeRepair() {
        boolean isDue = isRepairDue;
        isRepairDue = false;
        return isDue;
    }

    private void reduce() {
        if (!isRecovering()) {
            window.lost();
        }
        recoveryPoint = out.highest();
    }

    private boolean isRecovering() {
        return out.acknowledged() < recoveryPoint;
    }

    private double inFlight() {
        return Math.max(0, (double) (out.next() - out.acknowledged()) / PACKET_BYTES - duplicates);
    }
}
