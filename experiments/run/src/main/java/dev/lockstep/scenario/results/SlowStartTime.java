package dev.lockstep.scenario.results;

import static dev.lockstep.node.CongestionWindow.INITIAL_PACKETS;
import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;
import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.OpenLoop;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Rate;
import java.time.Duration;
import java.util.stream.IntStream;

/** Estimates for how long the slow start of new connections delays a steady load. That belongs to the start-up. */
final class SlowStartTime {

    /** About what a request has in addition to its value. */
    private static final int ENVELOPE_BYTES = 100;

    private static final int SAMPLES = 100;

    private SlowStartTime() {}

    /**
     * Returns two round trips for each doubling that a window needs to carry the whole load. The second is for the
     * connections that get their load only as the earlier ones open, such as those between replicas.
     */
    static long nanos(Scenario scenario, Duration roundTrip) {
        NetworkConfig network = scenario.network();
        if (network.ordering() != LinkOrdering.IN_ORDER || !network.congestion().hasWindow()) {
            return 0;
        }
        double neededBytes = Math.min(bytesPerRoundTrip(scenario, roundTrip), (double)
                network.maxWindow().bytes());
        long nanos = 0;
        for (long window = INITIAL_PACKETS * PACKET_BYTES; window < neededBytes; window *= 2) {
            nanos += 2 * roundTrip.toNanos();
        }
        return nanos;
    }

    private static double bytesPerRoundTrip(Scenario scenario, Duration roundTrip) {
        if (scenario.workload() instanceof OpenLoop open && open.rate() instanceof Rate.Steady rate) {
            return rate.perSecond() * roundTrip.toNanos() / NANOS_PER_SECOND * meanBytes(open.operations());
        } else if (scenario.workload() instanceof ClosedLoop closed) {
            return meanBytes(closed.operations()) * closed.outstanding() * scenario.clients();
        }
        return 0;
    }

    private static double meanBytes(OperationMix mix) {
        return ENVELOPE_BYTES
                + IntStream.range(0, SAMPLES)
                        .map(i -> mix.valueSize().sampleBytes(Mix.mix64(i + 1)))
                        .average()
                        .orElseThrow();
    }
}
