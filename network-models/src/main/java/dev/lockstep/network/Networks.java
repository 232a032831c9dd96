package dev.lockstep.network;

import dev.lockstep.data.DurationDistribution;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/**
 * Factory methods for network configurations. Links are lossless, in order and unlimited in bandwidth unless changed by
 * a {@code with} method: {@code Networks.regions("us-east-1", "eu-west-1").withLoss(0.01)}.
 */
public final class Networks {

    private Networks() {}

    /** Returns the default network: one data centre with a median one-way delay of 225 microseconds. */
    public static NetworkConfig lan() {
        return NetworkConfig.defaults();
    }

    /** Returns a full mesh with a constant one-way delay. */
    public static NetworkConfig mesh(Duration delay) {
        return mesh(DurationDistribution.constant(delay));
    }

    /** Returns a full mesh with uniformly distributed one-way delays. */
    public static NetworkConfig mesh(Duration minDelay, Duration maxDelay) {
        return mesh(DurationDistribution.uniform(minDelay, maxDelay));
    }

    /** Returns a full mesh with the given distribution of one-way delays. */
    public static NetworkConfig mesh(DurationDistribution delay) {
        return lan().withTopology(Topology.mesh(delay));
    }

    /**
     * Returns a network of AWS regions, such as {@code us-east-1}, with measured delays. Replicas and clients are
     * placed round-robin.
     */
    public static NetworkConfig regions(String... names) {
        return lan().withTopology(Topology.regions(names));
    }

    /** Returns a network of regions with custom round-trip times, in the format of {@link Topology.Regions#csv}. */
    public static NetworkConfig measuredRegions(String csvFile, String... names) {
        return lan().withTopology(new Topology.Regions(List.of(names), new TreeMap<>(), csvFile));
    }
}
