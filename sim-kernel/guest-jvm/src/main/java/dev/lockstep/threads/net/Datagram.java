package dev.lockstep.threads.net;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.DatagramMessage;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** A UDP datagram, or the ICMP error that reports that no socket has received one. */
public final class Datagram extends DatagramMessage {
    /** The largest IPv4 packet, less the headers of IP and UDP. */
    static final int MAX_BYTES = 65_507;

    private static final int HEADER_BYTES = 8;

    final Kind kind;
    final int fromAddress;
    final int fromPort;
    final int toAddress;
    final int toPort;
    final byte[] data;

    /** The message types, by which a fault can select, for example, only multicasts. */
    enum Kind {
        UNICAST("UdpUnicast"),
        MULTICAST("UdpMulticast"),
        BROADCAST("UdpBroadcast"),
        UNREACHABLE("UdpUnreachable");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        static Kind of(int toAddress) {
            return Hosts.isMulticast(toAddress) ? MULTICAST : Hosts.isBroadcast(toAddress) ? BROADCAST : UNICAST;
        }
    }

    Datagram(Kind kind, int fromAddress, int fromPort, int toAddress, int toPort, byte[] data) {
        this.kind = kind;
        this.fromAddress = fromAddress;
        this.fromPort = fromPort;
        this.toAddress = toAddress;
        this.toPort = toPort;
        this.data = data;
    }

    /** Returns the reply of a host that has no socket for this datagram. */
    Datagram rejection() {
        return new Datagram(
                Kind.UNREACHABLE,
                /* fromAddress= */ toAddress,
                /* fromPort= */ toPort,
                /* toAddress= */ fromAddress,
                /* toPort= */ fromPort,
                Segment.NO_DATA);
    }

    InetSocketAddress sender() {
        return Hosts.socketAddress(fromAddress, fromPort);
    }

    /** Copies as much of the data as fits, and returns the number of bytes copied. */
    int copyTo(ByteBuffer... targets) {
        int copied = 0;
        for (ByteBuffer target : targets) {
            int count = Math.min(target.remaining(), data.length - copied);
            target.put(data, copied, count);
            copied += count;
        }
        return copied;
    }

    @Override
    public int sizeBytes() {
        return HEADER_BYTES + data.length;
    }

    @Override
    public long contentHash() {
        ContentHash hash = ContentHash.of(kind.label)
                .add(((long) fromAddress << 32) | fromPort)
                .add(((long) toAddress << 32) | toPort)
                .add(data.length);
        return Segment.hashWith(hash, data);
    }

    @Override
    public String kindName() {
        return kind.label;
    }

    @Override
    public byte[] payload() {
        return data.clone();
    }

    @Override
    public String ports() {
        return fromPort + ">" + toPort;
    }

    @Override
    public String toString() {
        return kind.label + "[ports=" + ports() + ", bytes=" + data.length + "]";
    }
}
