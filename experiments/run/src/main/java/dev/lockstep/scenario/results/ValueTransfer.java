package dev.lockstep.scenario.results;

import static dev.lockstep.node.CongestionWindow.INITIAL_PACKETS;
import static dev.lockstep.node.CongestionWindow.PACKET_BYTES;

import dev.lockstep.network.LinkOrdering;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.protocol.DerivedTimeouts;
import dev.lockstep.scenario.Plan;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.SlowestResources;
import dev.lockstep.scenario.liveness.Environment;
import java.time.Duration;

/** Estimates how much longer a request with a large value takes than one that fits into a packet. */
final class ValueTransfer {

    /** A value passes from the client to one replica, and from there to the others. */
    private static final int HOPS = 2;

    private ValueTransfer() {}

    /** Returns the further round trips of each hop, plus the CPU and NIC time of each copy, plus the time to write the value. */
    static Duration of(Plan plan, Duration roundTrip) {
        Scenario scenario = plan.scenario();
        DerivedTimeouts.Environment slowest = SlowestResources.of(scenario);
        long furtherBytes = slowest.valueBytes() - PACKET_BYTES;
        if (furtherBytes <= 0) {
            return Duration.ZERO;
        }
        // a replica that responds alone passes the value on afterwards
        boolean isReplicated = !plan.deployment().needsNoQuorum();
        int copies = isReplicated ? slowest.replicas() : 1;
        double roundTrips = (isReplicated ? HOPS : 1) * (roundTrips(scenario, slowest.valueBytes()) - 1);
        double nanos = roundTrips * roundTrip.toNanos()
                + copies * slowest.transferNanos(furtherBytes)
                + furtherBytes * slowest.diskByteNanos();
        return Duration.ofNanos((long) Math.min(nanos, DerivedTimeouts.Environment.MAX.toNanos()));
    }

    /** Loss limits the congestion window to about 1 / sqrt(loss) packets (Mathis et al., 1997). */
    private static long roundTrips(Scenario scenario, long bytes) {
        NetworkConfig network = scenario.network();
        if (network.ordering() != LinkOrdering.IN_ORDER || !network.congestion().hasWindow()) {
            return 1;
        }
        double maxPackets = Math.min(
                (double) network.maxWindow().bytes() / PACKET_BYTES,
                1 / Math.sqrt(Environment.withSampledModel(scenario).loss()));
        return roundTrips((double) bytes, Math.max(1, maxPackets));
    }

    /** Returns the round trips in which an idle connection sends these bytes. Its window doubles in each, up to a limit. */
    static long roundTrips(double bytes, double maxPackets) {
        double packets = Math.ceil(bytes / PACKET_BYTES);
        long roundTrips = 0;
        for (double window = INITIAL_PACKETS; window < maxPackets && packets > 0; window *= 2) {
            packets -= window;
            roundTrips++;
        }
        return Math.max(1, roundTrips + (long) Math.ceil(Math.max(0, packets) / maxPackets));
    }
}
