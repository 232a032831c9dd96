package dev.lockstep.threads.net;

import java.nio.ByteBuffer;

/**
 * The sending half of a connection: the unacknowledged bytes and the peer's window. Always {@code acknowledged <= next
 * <= highest <= written + 1}, where the last sequence number is the FIN's.
 */
final class Outbound {
    /** What Linux passes to a NIC with segmentation offload. */
    private static final int MAX_SEGMENT_BYTES = 65_536;

    private final int capacity;
    private final ByteQueue buffer = new ByteQueue();
    private long acknowledged;
    private long next;
    private long highest;
    private long written;
    private long limit;
    private boolean isShut;
    private int segmentBytes = MAX_SEGMENT_BYTES;

    Outbound(int capacity) {
        this.capacity = capacity;
    }

    void limitSegments(int bytes) {
        segmentBytes = bytes;
    }

    int space() {
        return capacity - buffer.size();
    }

    void write(ByteBuffer source, int count) {
        buffer.add(source, count);
        written += count;
    }

    /** Ends the stream with a FIN. */
    void shut() {
        isShut = true;
    }

    boolean isShut() {
        return isShut;
    }

    /** Takes the acknowledgement and window of a segment, and returns whether it acknowledges anything new. */
    boolean acknowledge(Segment segment) {
        limit = Math.max(limit, segment.limit);
        if (segment.acknowledged <= acknowledged) {
            return false;
        }
        buffer.drop((int) (Math.min(segment.acknowledged, written) - acknowledged));
        acknowledged = segment.acknowledged;
        next = Math.max(next, acknowledged);
        return true;
    }

    /** Returns whether the window admits data that is waiting, or the FIN is next. */
    boolean canSend() {
        return next < Math.min(written, limit) || (isShut && next == written);
    }

    /** Returns the data of the next segment. Requires {@link #canSend}. */
    byte[] take() {
        int count = (int) Math.min(segmentBytes, Math.min(written, limit) - next);
        byte[] data = buffer.copy((int) (next - acknowledged), count);
        next += count;
        if (isShut && next == written) {
            next++;
        }
        highest = Math.max(highest, next);
        return data;
    }

    /** Returns whether the last segment taken carries the FIN. */
    boolean hasTakenFin() {
        return next > written;
    }

    /** Sends everything that is unacknowledged again. */
    void rewind() {
        next = acknowledged;
    }

    /** Continues with new data after a {@link #rewind}. */
    void skipSent() {
        next = highest;
    }

    long next() {
        return next;
    }

    long highest() {
        return highest;
    }

    long acknowledged() {
        return acknowledged;
    }

    boolean isInFlight() {
        return highest > acknowledged;
    }

    /** Returns whether everything written has been sent and acknowledged. */
    boolean isIdle() {
        return !isInFlight() && buffer.size() == 0;
    }

    /** Returns whether the FIN has been acknowledged. */
    boolean hasEnded() {
        return acknowledged > written;
    }
}
