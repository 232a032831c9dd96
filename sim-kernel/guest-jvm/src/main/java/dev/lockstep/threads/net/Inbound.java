package dev.lockstep.threads.net;

import static dev.lockstep.threads.scheduler.Incarnation.NEVER;

import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The receiving half of a connection: it reassembles the stream, and decides when to acknowledge. */
final class Inbound {
    private static final long ACK_DELAY_NANOS = 40_000_000;
    private static final long NOW = Long.MIN_VALUE;

    private final int capacity;
    private final ByteQueue buffer = new ByteQueue();
    private final NavigableMap<Long, Segment> outOfOrder = new TreeMap<>();
    private long received;
    private long consumed;
    private long announcedReceived;
    private long announcedConsumed;
    private long ackDueNanos = NEVER;
    private boolean hasEnded;
    private int ackEveryBytes;

    Inbound(int capacity) {
        this.capacity = capacity;
        this.ackEveryBytes = capacity / 4;
    }

    /** Delays no acknowledgement of this many bytes, because the peer's congestion window waits for it. */
    void acknowledgeEvery(int bytes) {
        ackEveryBytes = Math.min(ackEveryBytes, bytes);
    }

    /** Takes the data or FIN of a segment. */
    void receive(Segment segment, long nowNanos) {
        boolean isExpected = segment.sequence == received && outOfOrder.isEmpty();
        if (segment.sequence > received) {
            outOfOrder.merge(segment.sequence, segment, (old, fresh) -> fresh.end() > old.end() ? fresh : old);
        } else {
            append(segment);
            while (!outOfOrder.isEmpty() && outOfOrder.firstKey() <= received) {
                append(outOfOrder.pollFirstEntry().getValue());
            }
        }
        boolean canWait = isExpected && !hasEnded && received - announcedReceived < ackEveryBytes;
        ackDueNanos = canWait ? Math.min(ackDueNanos, nowNanos + ACK_DELAY_NANOS) : NOW;
    }

    private void append(Segment segment) {
        if (segment.end() > received) {
            int known = (int) (received - segment.sequence);
            int fresh = segment.data.length - known;
            buffer.add(ByteBuffer.wrap(segment.data, known, fresh), fresh);
            received = segment.end();
            hasEnded = segment.kind == Segment.Kind.FIN;
        }
    }

    /** Moves bytes to the program, and returns whether the peer should be notified of the free space. */
    boolean read(ByteBuffer target, int count) {
        buffer.moveTo(target, count);
        consumed += count;
        boolean isUpdateDue = !hasEnded && consumed - announcedConsumed >= (capacity + 1) / 2;
        if (isUpdateDue) {
            requestAck();
        }
        return isUpdateDue;
    }

    void requestAck() {
        ackDueNanos = NOW;
    }

    /** Records that a segment is leaving, and returns the right edge of the window that it announces. */
    long announce() {
        announcedReceived = received;
        announcedConsumed = consumed;
        ackDueNanos = NEVER;
        return consumed + capacity;
    }

    long ackDueNanos() {
        return ackDueNanos;
    }

    /** Returns the next expected sequence number. */
    long received() {
        return received;
    }

    int available() {
        return buffer.size();
    }

    /** Returns whether the peer's FIN and everything before it have arrived. */
    boolean hasEnded() {
        return hasEnded;
    }
}
