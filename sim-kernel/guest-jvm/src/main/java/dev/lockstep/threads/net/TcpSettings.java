package dev.lockstep.threads.net;

import java.util.List;

/**
 * The settings of a node's TCP stack.
 *
 * @param hosts the number of nodes that have an address, starting at node 0; 0 leaves only the loopback address
 * @param bufferBytes the capacity of each send buffer and each receive buffer
 * @param shortOneIn the inverse of the probability that a read or write transfers less than it could; 0 for never
 * @param names the names of the first hosts, which also have their usual names
 */
public record TcpSettings(int hosts, int bufferBytes, int shortOneIn, List<String> names) {
    /** The buffer size is within the range to which Linux tunes the buffers of a connection on a LAN. */
    public static final TcpSettings DEFAULT = new TcpSettings(0, 256 * 1024, 0, List.of());

    private static final int MAX_HOSTS = 65_534;
    private static final int MAX_BUFFER_BYTES = 1 << 28;

    /** Validates the settings. */
    public TcpSettings {
        names = List.copyOf(names);
        if (hosts < 0 || hosts > MAX_HOSTS) {
            throw new IllegalArgumentException("hosts=" + hosts + " must be between 0 and " + MAX_HOSTS);
        }
        if (bufferBytes < 1 || bufferBytes > MAX_BUFFER_BYTES) {
            throw new IllegalArgumentException(
                    "socketBuffer=" + bufferBytes + " must be between 1 and " + MAX_BUFFER_BYTES);
        }
        if (shortOneIn < 0) {
            throw new IllegalArgumentException("shortTransfers=" + shortOneIn + " must be at least 0");
        }
    }
}
