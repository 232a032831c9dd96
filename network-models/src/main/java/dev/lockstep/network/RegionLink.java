package dev.lockstep.network;

import dev.lockstep.data.BitRate;
import dev.lockstep.data.ByteSize;
import dev.lockstep.data.Default;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The bandwidth between two regions, which all of their replicas and clients share.
 *
 * @param between the two regions, or null to give such a link to each pair that no other entry names
 * @param rate the rate in each direction
 * @param queue the bytes that can wait in each direction
 */
public record RegionLink(
        @Nullable List<String> between,
        BitRate rate,
        @Default("1MiB") ByteSize queue) {

    /**
     * Copies the list.
     *
     * @throws IllegalArgumentException unless it has two regions
     */
    public RegionLink {
        if (between != null) {
            between = List.copyOf(between);
            if (between.size() != 2) {
                throw new IllegalArgumentException("between=" + between + " must name two regions");
            }
        }
    }

    /** Returns a link with this rate in megabits per second, and the default queue. */
    public static RegionLink ofMegabits(String region, String other, double perSecond) {
        Bandwidth bandwidth = Bandwidth.ofMegabits(perSecond);
        return new RegionLink(List.of(region, other), bandwidth.rate(), bandwidth.queue());
    }
}
