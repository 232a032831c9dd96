package dev.lockstep.server.child;

import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * The loopback addresses of one run: node N has 127.x.y.(N+1).
 *
 * @param number the two middle bytes
 */
public record Subnet(int number) {
    /** The maximum number of nodes. The next address is the proxy's. */
    public static final int MAX_NODES = 253;

    public InetAddress address(int node) {
        try {
            return InetAddress.getByAddress(
                    "node-" + node, new byte[] {127, (byte) (number >> 8), (byte) number, (byte) (node + 1)});
        } catch (UnknownHostException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the node that has an address, or -1. */
    int node(InetAddress address) {
        int node = Byte.toUnsignedInt(address.getAddress()[3]) - 1;
        return address.equals(address(node)) ? node : -1;
    }
}
