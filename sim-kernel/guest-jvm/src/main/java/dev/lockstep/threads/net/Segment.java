package dev.lockstep.threads.net;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.SocketMessage;
import java.nio.ByteBuffer;

/** A TCP segment. Sequence numbers are offsets in the stream, starting at 0; a FIN counts as one byte. */
public final class Segment implements SocketMessage {
    static final byte[] NO_DATA = {};

    private static final int HEADER_BYTES = 20;

    final Kind kind;
    final Flow flow;
    final long sequence;
    final long acknowledged;

    /** The stream offset up to which the sender of this segment has room: the right edge of its window. */
    final long limit;

    final byte[] data;

    /** For the network's statistics; not on the wire. */
    private final long windowWaitNanos;

    /** The role of a segment. A FIN can carry data; a probe requests an acknowledgement. */
    enum Kind {
        SYN("TcpSyn"),
        SYN_ACK("TcpSynAck"),
        DATA("TcpData"),
        ACK("TcpAck"),
        PROBE("TcpProbe"),
        FIN("TcpFin"),
        RESET("TcpReset");

        private final String label;

        Kind(String label) {
            this.label = label;
        }
    }

    /**
     * One direction of a connection. Each end has a random id, which does the job of an initial sequence number: it
     * keeps out the segments of earlier connections between the same ports.
     *
     * @param toId 0 in a SYN
     */
    record Flow(int fromAddress, int fromPort, long fromId, int toAddress, int toPort, long toId) {
        Flow reversed(long ownId) {
            return new Flow(toAddress, toPort, ownId, fromAddress, fromPort, fromId);
        }
    }

    Segment(Kind kind, Flow flow, long sequence, long acknowledged, long limit, byte[] data, long windowWaitNanos) {
        this.kind = kind;
        this.flow = flow;
        this.sequence = sequence;
        this.acknowledged = acknowledged;
        this.limit = limit;
        this.data = data;
        this.windowWaitNanos = windowWaitNanos;
    }

    /** Returns the reply of a host that does not know this segment's connection. */
    Segment rejection() {
        return new Segment(Kind.RESET, flow.reversed(flow.toId), acknowledged, 0, 0, NO_DATA, 0);
    }

    /** Returns the sequence number after this segment. */
    long end() {
        return sequence + data.length + (kind == Kind.FIN ? 1 : 0);
    }

    @Override
    public int sizeBytes() {
        return HEADER_BYTES + data.length;
    }

    @Override
    public long contentHash() {
        ContentHash hash = ContentHash.of("Tcp")
                .add(((long) kind.ordinal() << 32) | data.length)
                .add(((long) flow.fromPort << 32) | flow.toPort)
                .add(flow.fromId)
                .add(flow.toId)
                .add(sequence)
                .add(acknowledged)
                .add(limit);
        return hashWith(hash, data);
    }

    /** Returns the value of a hash after adding a payload. */
    static long hashWith(ContentHash hash, byte[] data) {
        ByteBuffer in = ByteBuffer.wrap(data);
        while (in.hasRemaining()) {
            hash.add(in.remaining() >= Long.BYTES ? in.getLong() : in.get());
        }
        return hash.value();
    }

    @Override
    public String kindName() {
        return kind.label;
    }

    @Override
    public byte[] payload() {
        return data.clone();
    }

    @Override
    public boolean opensStream() {
        return kind == Kind.SYN || kind == Kind.SYN_ACK;
    }

    @Override
    public long streamOffset() {
        return sequence;
    }

    @Override
    public String ports() {
        return flow.fromPort + ">" + flow.toPort;
    }

    @Override
    public long windowWaitNanos() {
        return windowWaitNanos;
    }

    @Override
    public String toString() {
        return kind.label + "[ports=" + ports() + ", seq=" + sequence + ", ack=" + acknowledged + ", bytes="
                + data.length + "]";
    }
}
