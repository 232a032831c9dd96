package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Network;
import dev.lockstep.host.Postponed;
import dev.lockstep.host.Transmission;
import dev.lockstep.node.Message;
import dev.lockstep.node.SocketMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages of one lane in front of the sender's NIC until the {@link RateLimits} admit them, like a queueing
 * discipline. Each connection has its own queue. A {@link WindowedStream} and a {@link LossRecovery} pace their own data.
 */
final class Shaper {

    /** What survives the end of a connection, so that the last words of a process arrive as they do without a limit. */
    private static final long ON_THE_WIRE_BYTES = 1_514;

    private final RateLimits limits;
    private final Network nic;

    /** The flows that have waiting messages. */
    private final Map<Key, Flow> flows = new LinkedHashMap<>();

    /** Identifies a flow. Only the connections of sockets have ports. */
    private record Key(
            int from,
            int to,
            boolean isStream,
            int connection,
            @Nullable String ports) {

        /** The default would give the n² links only 32 n hash codes. */
        @Override
        public int hashCode() {
            return Long.hashCode(LinkKeys.of(from, to)) + 65_599 * (connection + Objects.hashCode(ports));
        }
    }

    /** A waiting message, with the limit in whose queue a datagram takes room, and the range of a socket's stream. */
    private record Held(
            Backpressure.Buffered message,
            long wireBytes,
            @Nullable RateLimit room,
            long start,
            long end) {}

    Shaper(RateLimits limits, Network nic) {
        this.limits = limits;
        this.nic = nic;
    }

    /** Takes over a message if a limit or an earlier message makes it wait, and returns whether it did. */
    boolean holds(Transmission transmission, LinkTransport transport, int connection) {
        if (limits.isEmpty() && flows.isEmpty()) {
            return false;
        }
        Message message = transmission.message();
        boolean isStream = transport == LinkTransport.STREAM;
        String ports = isStream && message instanceof SocketMessage segment ? segment.ports() : null;
        Key key = new Key(transmission.from(), transmission.to(), isStream, connection, ports);
        Flow flow = flows.get(key);
        RateLimits.Pacer pacer = flow == null ? limits.newPacer(key.from, key.to, transport) : flow.pacer;
        RateLimit limit = pacer.slowest(transmission.sentNanos());
        Postponed postponed = flow == null && limit == null ? null : transmission.postpone();
        if (postponed == null) {
            return false;
        }
        Flow target = flow == null ? new Flow(key, pacer) : flow;
        target.offer(new Backpressure.Buffered(postponed, message), isStream ? null : limit);
        if (flow == null) {
            flows.put(key, target);
            target.resume(postponed.sentNanos());
        }
        return true;
    }

    /** Drops the backlog of a node that has crashed, and that of the streams to it. Sockets end their own connections. */
    void disconnect(int node) {
        flows.forEach((key, flow) -> {
            if (key.ports == null && (key.from == node || (key.to == node && key.isStream))) {
                flow.truncate(key.to == node ? DropReason.RECEIVER_DOWN : DropReason.LOSS);
            }
        });
    }

    /** See {@link Network#reset}. */
    boolean reset(int node, int peer) {
        boolean lost = false;
        for (Flow flow : flows.values()) {
            Key key = flow.key;
            boolean isBetween = (key.from == node && (peer < 0 || key.to == peer))
                    || (key.to == node && (peer < 0 || key.from == peer));
            if (isBetween && key.isStream && key.ports == null) {
                lost |= flow.truncate(DropReason.LOSS);
            }
        }
        return lost;
    }

    /** While a flow is in {@link #flows}, exactly one call of {@link #resume} is scheduled. */
    private final class Flow {
        private final Key key;
        private final RateLimits.Pacer pacer;
        private final Deque<Held> queue = new ArrayDeque<>();
        private long backlogBytes;
        private long highestOffset;

        Flow(Key key, RateLimits.Pacer pacer) {
            this.key = key;
            this.pacer = pacer;
        }

        void offer(Backpressure.Buffered message, @Nullable RateLimit room) {
            long bytes = message.sizeBytes() + limits.headerBytes();
            long start = 0;
            long end = 0;
            if (key.isStream && message.message() instanceof SocketMessage segment) {
                start = segment.streamOffset();
                end = start + segment.payload().length;
            }
            if (room == null ? isQueued(start, end) : !room.enqueueDatagram(pacer.nic, bytes)) {
                message.drop(DropReason.QUEUE_FULL);
            } else {
                queue.add(new Held(message, bytes, room, start, end));
                backlogBytes += bytes;
                highestOffset = Math.max(highestOffset, end);
            }
        }

        /** Linux does not retransmit data that has not left the host. Otherwise timeouts would fill the queue with copies. */
        private boolean isQueued(long start, long end) {
            if (start == end || end > highestOffset) {
                return false;
            }
            long covered = start;
            for (Held held : queue) {
                covered = held.start <= covered ? Math.max(covered, held.end) : covered;
                if (covered >= end) {
                    return true;
                }
            }
            return false;
        }

        void resume(long nowNanos) {
            while (!queue.isEmpty()) {
                Held oldest = queue.element();
                long readyNanos = pacer.acquire(oldest.wireBytes, backlogBytes, nowNanos);
                if (readyNanos > nowNanos) {
                    oldest.message.act(readyNanos, () -> resume(readyNanos));
                    return;
                }
                free(queue.remove());
                nic.transmit(oldest.message.releasedAt(nowNanos));
            }
            flows.remove(key);
        }

        /** Drops the backlog, and returns whether there was one. */
        boolean truncate(DropReason reason) {
            boolean loses = backlogBytes > ON_THE_WIRE_BYTES;
            while (backlogBytes > ON_THE_WIRE_BYTES) {
                Held newest = queue.removeLast();
                free(newest);
                newest.message.drop(reason);
            }
            pacer.limitCredit(backlogBytes);
            return loses;
        }

        private void free(Held held) {
            backlogBytes -= held.wireBytes;
            if (held.room != null) {
                held.room.dequeueDatagram(pacer.nic, held.wireBytes);
            }
        }
    }
}
