package dev.lockstep.network;

import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Postponed;
import dev.lockstep.host.Transmission;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.node.CongestionWindow;
import dev.lockstep.random.Mix;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The sender of one directed stream with a congestion window. It splits large messages into packets, combines small ones that
 * had to wait, and leaves their order and retransmission to an {@link InOrderTransport}. A message arrives with its last
 * packet. Acknowledgements are applied lazily, so they are events only while a message waits.
 */
final class WindowedStream {

    private static final long NEVER = Long.MAX_VALUE;

    final int from;
    final int to;

    private final Transport link;
    private final CongestionWindow window;
    private final Shared shared;
    private final long ackDelayNanos;
    private final long timeoutNanos;
    private final Flight flight;
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    /** The packets that reach the receiver, and whose acknowledgement has not been applied yet. */
    private final Queue<Packet> acks = new ArrayDeque<>();

    /** The bytes of the first waiting message that have been sent. */
    private int offset;

    private int inFlight;
    private long sentPackets;

    /** The value of {@link #sentPackets} at the last reduction of the window. */
    private long recoveryPoint;

    private long lastSentNanos;
    private long lastDeliveryNanos = -1;
    private long wakeNanos = NEVER;
    private boolean isClosed;

    private record Waiting(Postponed message, long readyNanos) {}

    /** What all streams of a network have in common. */
    record Shared(CongestionControl control, RetransmissionTiming timing, double nicNanosPerByte, WindowWaits waits) {
        Shared(CongestionControl control, RetransmissionTiming timing, @Nullable Bandwidth nic, WindowWaits waits) {
            this(control, timing, nic == null ? 0 : 8e9 / nic.rate().bitsPerSecond(), waits);
        }
    }

    WindowedStream(Transport link, Shared shared, Transmission first) {
        this.from = first.from();
        this.to = first.to();
        this.link = link;
        this.window = new CongestionWindow(shared.control);
        this.shared = shared;
        this.ackDelayNanos = shared.timing.ackDelayNanos(from, to);
        this.timeoutNanos = shared.timing.timeoutNanos(from, to, 0);
        this.flight = new Flight(first);
    }

    /**
     * Sends or queues a message. Returns false if it has to wait, but its host cannot postpone it.
     *
     * @param readyNanos when the message has passed the sender's NIC
     */
    boolean offer(Transmission message, long readyNanos) {
        long nowNanos = message.sentNanos();
        applyAcks(nowNanos);
        if (waiting.isEmpty() && inFlight == 0) {
            window.resume(nowNanos - lastSentNanos, timeoutNanos);
        }
        if (waiting.isEmpty() && message.sizeBytes() <= PACKET_BYTES && maySend(readyNanos, nowNanos)) {
            send(new Packet(message, 0, message.sizeBytes(), nowNanos, List.of(message)), readyNanos);
            return true;
        }
        Postponed postponed = message.postpone();
        if (postponed != null) {
            waiting.add(new Waiting(postponed, readyNanos));
            sendWaiting(nowNanos);
        }
        return postponed != null;
    }

    /** Drops the waiting messages, and returns whether there were any. */
    boolean close(DropReason reason) {
        boolean loses = !waiting.isEmpty();
        waiting.forEach(one -> one.message.drop(reason));
        waiting.clear();
        isClosed = true;
        return loses;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** A short wait at the NIC needs no event. During a longer one, the window may change. */
    private boolean maySend(long readyNanos, long nowNanos) {
        return window.admits(inFlight) && readyNanos <= nowNanos + ackDelayNanos;
    }

    private void sendWaiting(long nowNanos) {
        while (!waiting.isEmpty() && maySend(nextReadyNanos(), nowNanos)) {
            long readyNanos = nextReadyNanos();
            if (nowNanos - readyNanos > 2 * ackDelayNanos) {
                // a longer gap is an outage of the link, not a limit of the window
                shared.waits.add(from, Math.max(lastSentNanos, nowNanos - timeoutNanos), nowNanos);
            }
            long atNanos = Math.max(nowNanos, readyNanos);
            send(nextPacket(nowNanos, atNanos), atNanos);
        }
        scheduleWake();
    }

    /** Returns when the bytes of the next packet have passed the NIC. */
    private long nextReadyNanos() {
        Waiting next = waiting.element();
        int laterBytes = Math.max(0, next.message.sizeBytes() - offset - PACKET_BYTES);
        return next.readyNanos - (long) (laterBytes * shared.nicNanosPerByte);
    }

    private Packet nextPacket(long nowNanos, long atNanos) {
        Postponed first = waiting.element().message;
        int firstOffset = offset;
        List<Transmission> completed = new ArrayList<>();
        int bytes = 0;
        while (bytes < PACKET_BYTES && !waiting.isEmpty() && nextReadyNanos() <= atNanos) {
            int remaining = waiting.element().message.sizeBytes() - offset;
            int taken = Math.min(remaining, PACKET_BYTES - bytes);
            bytes += taken;
            offset += taken;
            if (taken == remaining) {
                completed.add(waiting.remove().message);
                offset = 0;
            }
        }
        return new Packet(first, firstOffset, bytes, nowNanos, completed);
    }

    private void send(Packet packet, long atNanos) {
        window.sent(++inFlight);
        lastSentNanos = atNanos;
        flight.begin(packet);
        flight.sendAt(atNanos);
        link.carry(packet, flight);
    }

    private void applyAcks(long nowNanos) {
        while (!acks.isEmpty() && acks.element().ackNanos <= nowNanos) {
            Packet packet = acks.remove();
            inFlight--;
            window.acknowledged(1, packet.number <= recoveryPoint, packet.ackNanos);
        }
    }

    /** Schedules the next attempt to send. If all packets in flight are lost, a successful retransmission does so. */
    private void scheduleWake() {
        if (!waiting.isEmpty() && window.admits(inFlight)) {
            wakeAt(nextReadyNanos());
        } else if (!acks.isEmpty()) {
            wakeAt(acks.element().ackNanos);
        }
    }

    private void wakeAt(long atNanos) {
        Waiting next = waiting.peek();
        if (next != null && atNanos < wakeNanos) {
            wakeNanos = atNanos;
            next.message.act(atNanos, () -> wake(atNanos));
        }
    }

    private void wake(long nowNanos) {
        if (nowNanos == wakeNanos) {
            wakeNanos = NEVER;
            applyAcks(nowNanos);
            sendWaiting(nowNanos);
        }
    }

    /** Consecutive bytes of the stream, which the link treats as one message. */
    final class Packet implements Postponed {
        private final long number = ++sentPackets;
        private final int firstOffset;
        private final int sizeBytes;
        private final long sentNanos;

        /** The message of the first byte, which keys the random numbers. */
        private Transmission first;

        /** The messages whose last byte is in this packet. */
        private List<Transmission> completed;

        private long ackNanos = NEVER;

        private Packet(
                Transmission first, int firstOffset, int sizeBytes, long sentNanos, List<Transmission> completed) {
            this.first = first;
            this.firstOffset = firstOffset;
            this.sizeBytes = sizeBytes;
            this.sentNanos = sentNanos;
            this.completed = completed;
        }

        int completedMessages() {
            return completed.size();
        }

        /** Records that the packet reaches the receiver, which acknowledges it even if an earlier one is missing. */
        void arrives(long atNanos) {
            if (ackNanos == NEVER) {
                ackNanos = atNanos + ackDelayNanos;
                acks.add(this);
                if (acks.size() == 1) {
                    wakeAt(ackNanos);
                }
            }
        }

        /** Reduces the window because the sender has detected the loss of this packet. */
        void lost(boolean isTimeout, long nowNanos) {
            if (waiting.isEmpty()) {
                applyAcks(nowNanos);
            }
            if (number > recoveryPoint) {
                recoveryPoint = sentPackets;
                window.lost();
            }
            if (isTimeout) {
                window.timedOut();
            }
        }

        @Override
        public int from() {
            return from;
        }

        @Override
        public int to() {
            return to;
        }

        @Override
        public long sentNanos() {
            return sentNanos;
        }

        @Override
        public int sizeBytes() {
            return sizeBytes;
        }

        @Override
        public long draw(long purpose) {
            return firstOffset == 0 ? first.draw(purpose) : Mix.mix(first.draw(purpose), -firstOffset);
        }

        @Override
        public void deliver(long atNanos) {
            arrives(atNanos);
            for (int i = 0; i < completed.size(); i++) {
                // distinct times preserve the order if ties are shuffled
                lastDeliveryNanos = Math.max(atNanos, lastDeliveryNanos + 1);
                completed.get(i).deliver(lastDeliveryNanos);
            }
        }

        @Override
        public void deliverDamaged(long atNanos) {
            throw new IllegalStateException("an in-order link retransmits corrupted packets");
        }

        /** The link drops a packet only when the connection ends. */
        @Override
        public void drop(DropReason reason) {
            completed.forEach(message -> message.drop(reason));
            close(reason);
        }

        @Override
        public @Nullable Postponed postpone() {
            if (!(first instanceof Postponed)) {
                Postponed message = first.postpone();
                if (message == null) {
                    return null;
                }
                first = message;
                completed = List.of(message);
            }
            return this;
        }

        @Override
        public void act(long atNanos, Runnable action) {
            Objects.requireNonNull(first.postpone()).act(atNanos, action);
        }
    }
}
