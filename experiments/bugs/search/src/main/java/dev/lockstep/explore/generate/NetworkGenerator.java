package dev.lockstep.explore.generate;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.explore.Pins;
import dev.lockstep.network.Bandwidth;
import dev.lockstep.network.BurstLoss;
import dev.lockstep.network.JitterEpisodes;
import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Retransmission;
import dev.lockstep.network.Topology;
import dev.lockstep.node.CongestionControl;
import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.liveness.Environment;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Generates the fault-free network of a run. Some networks have one permanent impairment, but all deliver every message
 * well within the shortest timeout, so liveness can be required of any protocol.
 */
final class NetworkGenerator {

    /** The longest delay as a fraction of the shortest timeout, which must cover more than a round trip. */
    private static final double MAX_DELAY_FRACTION = 0.08;
    /** Retransmissions back off exponentially, so a hop on a lossy link takes up to about this many delays. */
    private static final int DELAYS_PER_LOSSY_HOP = 50;

    private static final double LOSS = 0.01;

    /** Holds back a backlog or a snapshot, but carries the largest generated value in one round trip. */
    private static final int SMALL_WINDOW_BYTES = 128 << 10;

    /** The fraction of the otherwise healthy datagram networks that duplicate. With the impaired ones, a fifth of all do. */
    private static final double PROMPT_DUPLICATES = 1.0 / 3;

    private enum Impairment {
        NONE,
        DUPLICATION,
        REORDERING,
        JITTER,
        BANDWIDTH,
        LOSS,
        BURST_LOSS,
        CORRUPTION
    }

    private NetworkGenerator() {}

    /** Returns a network without impairments. */
    static NetworkConfig healthy(KeyedDraw draw, TimeoutScale scale) {
        return mesh(draw, maxDelay(draw, scale));
    }

    /**
     * Returns a network that is impaired in a minority of the runs, and never if the user has pinned a network field.
     *
     * @param usesSockets whether nodes have sockets. They may send UDP at any time, which no link retransmits, so their
     *     network must not be lossy.
     */
    static NetworkConfig of(KeyedDraw draw, TimeoutScale scale, Pins pins, BooleanSupplier usesSockets) {
        if (pins.has("network")) {
            return healthy(draw, scale);
        }
        NetworkConfig network = withWindow(any(draw, scale), draw);
        return Environment.loss(network) > 0 && usesSockets.getAsBoolean() ? healthy(draw, scale) : network;
    }

    /** Gives some in-order links another congestion window than the default, or none. */
    private static NetworkConfig withWindow(NetworkConfig network, KeyedDraw draw) {
        if (network.ordering() != LinkOrdering.IN_ORDER || !draw.happens("congestion window", 0.3)) {
            return network;
        }
        NetworkConfig chosen =
                network.withCongestionControl(draw.oneOf("congestion control", List.of(CongestionControl.values())));
        if (!chosen.congestion().hasWindow()) {
            return chosen;
        }
        NetworkConfig limited =
                draw.happens("small window", 0.5) ? chosen.withMaxWindowBytes(SMALL_WINDOW_BYTES) : chosen;
        return limited.withSlowStartAfterIdle(draw.happens("slow start after idle", 0.5));
    }

    private static NetworkConfig any(KeyedDraw draw, TimeoutScale scale) {
        Duration maxDelay = maxDelay(draw, scale);
        Duration half = maxDelay.dividedBy(2);
        Duration lossyDelay =
                Duration.ofNanos((long) (MAX_DELAY_FRACTION * scale.shortest().toNanos() / DELAYS_PER_LOSSY_HOP));
        DurationDistribution extra = DurationDistribution.uniform(Duration.ZERO, half);
        double probability = draw.oneOf("impaired messages", List.of(0.05, 0.3));
        Impairment impairment = draw.happens("impaired", 0.25)
                ? draw.oneOf("impairment", List.of(Impairment.values()))
                : Impairment.NONE;
        return switch (impairment) {
            case NONE -> withPromptDuplicates(mesh(draw, maxDelay), draw, probability);
            case DUPLICATION -> mesh(draw, half).withDatagrams().withDuplication(probability, extra);
            case REORDERING -> mesh(draw, half).withDatagrams().withReordering(probability, extra);
            case JITTER -> mesh(draw, half).withJitter(new JitterEpisodes(scale.longest(), scale.shortest(), extra));
            case BANDWIDTH ->
                mesh(draw, maxDelay).withBandwidth(Bandwidth.ofMegabits(draw.oneOf("megabits", List.of(100, 1_000))));
            case LOSS -> retransmitting(draw, lossyDelay).withLoss(LOSS);
            case CORRUPTION -> retransmitting(draw, lossyDelay).withCorruption(LOSS);
            case BURST_LOSS ->
                retransmitting(draw, lossyDelay).withBurstLoss(new BurstLoss(scale.shortest(), lossyDelay, 0, 1));
        };
    }

    /**
     * Lets some datagram networks duplicate messages. A copy that arrives with its original finds the receiver still counting votes,
     * and changes no delay from which the times of faults and deadlines are derived.
     */
    private static NetworkConfig withPromptDuplicates(NetworkConfig network, KeyedDraw draw, double probability) {
        return network.ordering() == LinkOrdering.DATAGRAM && draw.happens("prompt duplicates", PROMPT_DUPLICATES)
                ? network.withDuplication(probability, DurationDistribution.constant(Duration.ZERO))
                : network;
    }

    private static Duration maxDelay(KeyedDraw draw, TimeoutScale scale) {
        return scale.sample(
                draw,
                "farthest",
                0.005,
                MAX_DELAY_FRACTION
                        * scale.shortest().toNanos()
                        / scale.longest().toNanos());
    }

    private static NetworkConfig retransmitting(KeyedDraw draw, Duration delay) {
        return mesh(draw, delay)
                .withOrdering(LinkOrdering.IN_ORDER)
                .withRetransmission(RecordCopy.with(Retransmission.defaults(), "margin", delay));
    }

    private static NetworkConfig mesh(KeyedDraw draw, Duration maxDelay) {
        DurationDistribution delay = draw.happens("even", 0.3)
                ? DurationDistribution.constant(maxDelay)
                : DurationDistribution.uniform(maxDelay.dividedBy(20), maxDelay);
        return NetworkConfig.defaults()
                .withOrdering(draw.happens("in order", 0.3) ? LinkOrdering.IN_ORDER : LinkOrdering.DATAGRAM)
                .withTopology(Topology.mesh(delay));
    }
}
