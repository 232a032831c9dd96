package dev.lockstep.network;

import dev.lockstep.data.Abbreviated;
import dev.lockstep.data.BitRate;
import dev.lockstep.data.ByteSize;

/**
 * A node's full-duplex NIC, which has a queue for each direction. A file may give only the rate, as in {@code bandwidth: 1Gbps}.
 *
 * @param rate the rate in each direction
 * @param queue the maximum number of bytes queued or being transmitted, including headers. An idle NIC accepts a
 *     message of any size, because a real transport would segment it. A full queue drops datagrams, and makes
 *     in-order links wait at their sender
 * @param header the bytes that lower layers add to each message
 */
@Abbreviated
public record Bandwidth(BitRate rate, ByteSize queue, ByteSize header) {

    /**
     * Returns the defaults for omitted fields: 1 Gbps, a 1 MiB queue (8 ms at that rate), and 66 bytes of Ethernet,
     * IPv4 and TCP headers with timestamps.
     */
    public static Bandwidth defaults() {
        return new Bandwidth(new BitRate(1_000_000_000L), new ByteSize(1 << 20), new ByteSize(66));
    }

    /** Returns a copy whose send queue has this capacity. */
    public Bandwidth withQueueBytes(long bytes) {
        return new Bandwidth(rate, new ByteSize(bytes), header);
    }

    /** Returns a NIC with this rate in megabits per second, and the default queue and header sizes. */
    public static Bandwidth ofMegabits(double perSecond) {
        return new Bandwidth(new BitRate(Math.round(perSecond * 1e6)), defaults().queue, defaults().header);
    }
}
