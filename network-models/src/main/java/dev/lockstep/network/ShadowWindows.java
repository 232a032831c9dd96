package dev.lockstep.network;

import static dev.lockstep.node.CongestionWindow.INITIAL_PACKETS;
import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;

import dev.lockstep.host.DropReason;
import dev.lockstep.protocol.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * Selects the links that get a {@link ShadowWindow}. A sender has none until it sends a message of several packets, loses one, or
 * exceeds an initial window in one round trip. It then has a few, so that memory is linear in the number of nodes. Of the receivers
 * that share a window, one is the sample for all. Lanes have different senders, so they share no state.
 */
final class ShadowWindows {

    /** A sender has up to this many windows for replicas, and as many for clients, for each kind of connection. */
    private static final int MAX_SLOTS = 8;

    /** Larger clusters have fewer windows per sender. */
    private static final int SLOTS_PER_CLUSTER = 2_048;

    private static final int SHADOWED = -1;

    private final ShadowWindow.Shared shared;
    /** The delays are compared with the latency of requests, so a run without clients needs none. */
    private final boolean hasClients;

    private final int firstClient;
    private final int slots;
    private final int connections;

    /** Time is divided into intervals of 2 to this power of nanoseconds, at least the longest round trip. */
    private final int intervalBits;

    /** For each sender, its latest interval and then its packets in that interval, or {@link #SHADOWED}. */
    private final int[] recent;

    private final @Nullable ShadowWindow[] @Nullable [] windows;

    ShadowWindows(
            NetworkConfig config, LinkDelays delays, RetransmissionTiming timing, Cluster cluster, int connections) {
        this.connections = connections;
        Bandwidth nic = config.bandwidth();
        this.shared = new ShadowWindow.Shared(
                delays,
                timing,
                config.burstLoss(),
                nic == null ? 0 : 8e9 / nic.rate().bitsPerSecond());
        this.hasClients = cluster.clients() > 0;
        this.firstClient = cluster.replicas();
        this.slots = Integer.highestOneBit(Math.max(1, Math.min(MAX_SLOTS, SLOTS_PER_CLUSTER / cluster.size())));
        this.intervalBits = Long.SIZE - Long.numberOfLeadingZeros((long) (2 * delays.longestMeanNanos()));
        this.recent = new int[2 * cluster.size()];
        this.windows = new ShadowWindow[cluster.size()][];
    }

    /** Returns whether the sender of a message that has passed the link stages needs windows. */
    boolean counts(Flight flight) {
        if (!hasClients) {
            return false;
        }
        int index = 2 * flight.from();
        int earlier = recent[index + 1];
        if (earlier == SHADOWED) {
            return true;
        }
        int interval = (int) (flight.sentNanos() >> intervalBits);
        int packets = 1 + (recent[index] == interval ? earlier : 0);
        boolean begins = flight.sizeBytes() > PACKET_BYTES
                || packets > INITIAL_PACKETS
                // a fault has lengthened the round trip, so the intervals are too short
                || (flight.arrivalNanos() - flight.sentNanos()) >> intervalBits > 1
                || (!flight.arrives() && flight.lossReason() == DropReason.LOSS);
        recent[index] = interval;
        recent[index + 1] = begins ? SHADOWED : packets;
        return begins;
    }

    void record(Flight flight, int connection, OmittedDelays omitted) {
        if (flight.lossReason() != DropReason.LOSS) {
            // a partition stops the link in both models
            return;
        }
        @Nullable ShadowWindow[] ofSender = windows[flight.from()];
        if (ofSender == null) {
            ofSender = new ShadowWindow[2 * slots * connections];
            windows[flight.from()] = ofSender;
        }
        int slot = 2 * slots * connection + (flight.to() & (slots - 1)) + (flight.to() < firstClient ? 0 : slots);
        ShadowWindow window = ofSender[slot];
        if (window == null) {
            window = new ShadowWindow(shared);
            ofSender[slot] = window;
        }
        window.add(flight, omitted);
    }
}
