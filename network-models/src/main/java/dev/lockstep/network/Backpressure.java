package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Network;
import dev.lockstep.host.Postponed;
import dev.lockstep.host.Transmission;
import dev.lockstep.node.Message;
import dev.lockstep.protocol.Connections;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the messages of an in-order link at their sender while a queue on their path is full, as a TCP sender does. The
 * buffer is unbounded. A message must pass the {@link Gate} of each queue once, and is then transmitted.
 */
final class Backpressure {

    private static final int GATES = 3;

    private final @Nullable NicQueues nics;
    private final DownstreamQueues downstream;
    private final Connections connections;
    private final Network wire;

    /** The streams that have buffered messages, by {@link #key}. */
    private final Map<Long, Stream> streams = new LinkedHashMap<>();

    /**
     * Creates empty buffers.
     *
     * @param wire transmits the messages that leave a buffer
     */
    Backpressure(@Nullable NicQueues nics, DownstreamQueues downstream, Connections connections, Network wire) {
        this.nics = nics;
        this.downstream = downstream;
        this.connections = connections;
        this.wire = wire;
    }

    /** Buffers a message if it must wait, and returns whether it did. */
    boolean buffers(Transmission transmission) {
        int from = transmission.from();
        int to = transmission.to();
        long nowNanos = transmission.sentNanos();
        Stream stream = streams.isEmpty() ? null : streams.get(key(transmission));
        if (stream == null && isOpen(from, to, nowNanos)) {
            return false;
        }
        Message message = transmission.message();
        Postponed postponed = transmission.postpone();
        if (postponed == null) {
            return false;
        }
        Buffered buffered = new Buffered(postponed, message);
        if (stream == null) {
            stream = new Stream(buffered);
            streams.put(stream.key, stream);
            stream.resume(nowNanos);
        } else {
            stream.buffer.add(buffered);
        }
        return true;
    }

    /**
     * Drops the buffers between a node and a peer, or all peers if {@code peer} is negative. Returns whether there were any.
     *
     * @param inboundReason the reason for the messages to the node
     */
    boolean close(int node, int peer, DropReason inboundReason) {
        List<Stream> closed = streams.values().stream()
                .filter(stream -> (stream.from == node && (peer < 0 || stream.to == peer))
                        || (stream.to == node && (peer < 0 || stream.from == peer)))
                .sorted(Comparator.comparingLong(stream -> stream.key))
                .toList();
        for (Stream stream : closed) {
            streams.remove(stream.key);
            stream.buffer.forEach(message -> message.drop(stream.to == node ? inboundReason : DropReason.LOSS));
            stream.buffer.clear();
        }
        return !closed.isEmpty();
    }

    private boolean isOpen(int from, int to, long nowNanos) {
        for (int i = 0; i < GATES; i++) {
            Gate gate = gate(i, from, to);
            if (gate != null && !gate.isOpen(nowNanos)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the gates against the direction of travel, so that the sender's NIC has room when a message enters it. */
    private @Nullable Gate gate(int index, int from, int to) {
        if (index == GATES - 1) {
            return nics == null ? null : nics.gateOf(from);
        }
        SharedLink link = index == 0 ? downstream.inboundOf(to) : downstream.regionLink(from, to);
        return link == null ? null : link.gate();
    }

    private long key(Transmission transmission) {
        long pair = LinkKeys.of(transmission.from(), transmission.to());
        return pair * connections.count() + connections.indexOf(transmission.message());
    }

    /** The buffered messages of one connection from one node to another. */
    final class Stream {
        private final Postponed scheduler;
        private final long key;
        private final int from;
        private final int to;
        private final Queue<Buffered> buffer = new ArrayDeque<>(1);

        /** The index of the next gate of the oldest message. */
        private int nextGate;

        private Stream(Buffered first) {
            this.scheduler = first;
            this.key = key(first);
            this.from = first.from();
            this.to = first.to();
            buffer.add(first);
        }

        void act(long atNanos, Runnable action) {
            scheduler.act(atNanos, action);
        }

        /** Transmits messages until one must wait at a gate. */
        void resume(long nowNanos) {
            while (!buffer.isEmpty()) {
                while (nextGate < GATES) {
                    Gate gate = gate(nextGate++, from, to);
                    if (gate != null && !gate.isOpen(nowNanos)) {
                        gate.await(this, buffer.element().sizeBytes() + downstream.headerBytes(), nowNanos);
                        return;
                    }
                }
                nextGate = 0;
                wire.transmit(buffer.remove().releasedAt(nowNanos));
            }
            streams.remove(key, this);
        }
    }

    /** A message that counts as sent when it leaves the buffer. */
    static final class Buffered implements Postponed {
        private final Postponed original;
        private final @Nullable Message message;
        private long releasedNanos;

        Buffered(Postponed original, @Nullable Message message) {
            this.original = original;
            this.message = message;
        }

        Buffered releasedAt(long nowNanos) {
            releasedNanos = nowNanos;
            return this;
        }

        @Override
        public long sentNanos() {
            // on real threads, an action can run after a later send
            return Math.max(releasedNanos, original.sentNanos());
        }

        @Override
        public @Nullable Message message() {
            return message;
        }

        @Override
        public Postponed postpone() {
            return this;
        }

        @Override
        public int from() {
            return original.from();
        }

        @Override
        public int to() {
            return original.to();
        }

        @Override
        public int sizeBytes() {
            return original.sizeBytes();
        }

        @Override
        public long draw(long purpose) {
            return original.draw(purpose);
        }

        @Override
        public void deliver(long atNanos) {
            original.deliver(atNanos);
        }

        @Override
        public void deliverDamaged(long atNanos) {
            original.deliverDamaged(atNanos);
        }

        @Override
        public void drop(DropReason reason) {
            original.drop(reason);
        }

        @Override
        public void act(long atNanos, Runnable action) {
            original.act(atNanos, action);
        }
    }
}
