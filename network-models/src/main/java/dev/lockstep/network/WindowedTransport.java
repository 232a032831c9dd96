package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.Transmission;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Adds congestion control to an {@link InOrderTransport}, with a {@link WindowedStream} for each directed pair of nodes. */
final class WindowedTransport implements Transport {

    private final InOrderTransport packets;
    private final WindowedStream.Shared shared;
    private final Map<Long, WindowedStream> streams = new LinkedHashMap<>();

    /** The streams from and to each node, by {@link LinkKeys}, so that a crash visits only those of its node. */
    private final Map<Integer, Map<Long, WindowedStream>> byNode = new LinkedHashMap<>();

    WindowedTransport(InOrderTransport packets, WindowedStream.Shared shared) {
        this.packets = packets;
        this.shared = shared;
    }

    @Override
    public void carry(Transmission transmission, Flight flight) {
        long key = LinkKeys.of(flight.from(), flight.to());
        WindowedStream stream = streams.get(key);
        if (stream == null || stream.isClosed()) {
            stream = new WindowedStream(packets, shared, transmission);
            streams.put(key, stream);
            streamsOf(stream.from).put(key, stream);
            streamsOf(stream.to).put(key, stream);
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
    public void onBreak(BiConsumer<Integer, Integer> listener) {
        packets.onBreak(listener);
    }

    @Override
    public long settlingNanos(long outageNanos) {
        return packets.settlingNanos(outageNanos);
    }

    /** Closes the streams between a node and a peer, or all peers if it is negative. Returns whether that lost a message. */
    private boolean close(int node, int peer, DropReason inbound) {
        boolean lost = false;
        List<Long> keys = peer < 0
                ? List.copyOf(streamsOf(node).keySet())
                : List.of(LinkKeys.of(node, peer), LinkKeys.of(peer, node));
        for (Long key : keys) {
            WindowedStream stream = streams.remove(key);
            if (stream != null) {
                streamsOf(stream.from).remove(key);
                streamsOf(stream.to).remove(key);
                lost |= stream.close(stream.from == node ? DropReason.LOSS : inbound);
            }
        }
        return lost;
    }

    private Map<Long, WindowedStream> streamsOf(int node) {
        return byNode.computeIfAbsent(node, first -> new LinkedHashMap<>());
    }
}
