package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Transmission;
import dev.lockstep.random.Mix;
import java.util.LinkedHashMap;
import java.util.Map;

/** Adds congestion control to an {@link InOrderTransport}, with a {@link WindowedStream} for each directed pair of nodes. */
final class WindowedTransport implements Transport {

    private final InOrderTransport packets;
    private final WindowedStream.Shared shared;
    private final Map<Long, WindowedStream> streams = new LinkedHashMap<>();

    WindowedTransport(InOrderTransport packets, WindowedStream.Shared shared) {
        this.packets = packets;
        this.shared = shared;
    }

    @Override
    public void carry(Transmission transmission, Flight flight) {
        // the multiplication is a bijection that spreads the hash codes
        long key = ((long) flight.from() << 32 | flight.to()) * Mix.GOLDEN;
        WindowedStream stream = streams.get(key);
        if (stream == null || stream.isClosed()) {
            stream = new WindowedStream(packets, shared, transmission);
            streams.put(key, stream);
        }
        if (!stream.offer(transmission, flight)) {
            packets.carry(transmission, flight);
        }
    }

    @Override
    public void disconnect(int node) {
        packets.disconnect(node);
        close(node, -1, DropReason.RECEIVER_DOWN);
    }

    @Override
    public boolean reset(int node, int peer) {
        boolean lostInFlight = packets.reset(node, peer);
        return close(node, peer, DropReason.LOSS) || lostInFlight;
    }

    @Override
    public long settlingNanos(long outageNanos) {
        return packets.settlingNanos(outageNanos);
    }

    /** Closes the streams between a node and a peer, or all peers if it is negative. Returns whether that lost a message. */
    private boolean close(int node, int peer, DropReason inbound) {
        boolean lost = false;
        for (WindowedStream stream : streams.values()) {
            if (stream.from == node && (peer < 0 || stream.to == peer)) {
                lost |= stream.close(DropReason.LOSS);
            } else if (stream.to == node && (peer < 0 || stream.from == peer)) {
                lost |= stream.close(inbound);
            }
        }
        return lost;
    }
}
