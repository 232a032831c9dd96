package dev.lockstep.scenario.results;

import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.SpreadMeasure.LinkTimes;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.ReplicaNics;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.liveness.Environment;
import dev.lockstep.workload.KeyOwnership;
import dev.lockstep.workload.LargeValue;
import dev.lockstep.workload.OperationMix;
import java.util.stream.IntStream;

/** Estimates the {@link LinkTimes} of a scenario. */
final class ItemLinkTimes {
    private static final int SAMPLES = 100;

    private ItemLinkTimes() {}

    static LinkTimes of(Scenario scenario) {
        NetworkConfig network = scenario.network();
        double bytes = KeyOwnership.mixes(scenario.workload())
                .mapToDouble(ItemLinkTimes::meanBytes)
                .max()
                .orElseGet(() -> LargeValue.bytesOf(scenario.workload())); // a script or trace
        double bitsPerSecond = ReplicaNics.lowestOfAnyLink(scenario);
        long roundTripNanos = network.expectedRoundTrip(scenario.cluster()).toNanos();
        return new LinkTimes(
                transferNanos(network, bytes, roundTripNanos), NANOS_PER_SECOND * Byte.SIZE * bytes / bitsPerSecond);
    }

    /**
     * Slow start doubles the window in each round trip. Loss limits it to about 1 / sqrt(loss) packets (Mathis et al., 1997), and
     * each such window is allowed a retransmission timeout.
     */
    private static double transferNanos(NetworkConfig network, double bytes, long roundTripNanos) {
        if (network.ordering() == LinkOrdering.DATAGRAM) {
            return roundTripNanos;
        }
        double packets = Math.max(1, Math.ceil(bytes / PACKET_BYTES));
        long slowStart = ValueTransfer.roundTrips(bytes, Double.POSITIVE_INFINITY);
        double retransmissionNanos = (double) network.retransmission().margin().toNanos() + roundTripNanos;
        return (double) slowStart * roundTripNanos
                + packets * Math.sqrt(Environment.loss(network)) * retransmissionNanos;
    }

    private static double meanBytes(OperationMix mix) {
        return IntStream.range(0, SAMPLES)
                .map(i -> mix.valueSize().sampleBytes(Mix.mix64(i + 1)))
                .average()
                .orElseThrow();
    }
}
