package dev.lockstep.threads.net;

import static java.net.StandardSocketOptions.IP_MULTICAST_IF;
import static java.net.StandardSocketOptions.IP_MULTICAST_LOOP;
import static java.net.StandardSocketOptions.IP_MULTICAST_TTL;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import dev.lockstep.threads.scheduler.Incarnation;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A UDP socket. A send never waits, because the network model has the queue of the NIC. */
final class DatagramEndpoint extends Endpoint {
    /** What a queued datagram occupies in addition to its data, so that empty ones also fill the buffer. */
    private static final int OVERHEAD_BYTES = 256;

    /** Linux's {@code rmem_default}. TCP's setting does not apply: its small values only split a stream, but would lose datagrams. */
    private static final int DEFAULT_BUFFER_BYTES = 212_992;

    final List<GuestMembershipKey> memberships = new ArrayList<>();

    @Nullable
    InetSocketAddress remote;

    @Nullable
    GuestNetworkInterface multicastInterface;

    private final Queue<Datagram> received = new ArrayDeque<>();
    private long receivedBytes;
    private @Nullable InetSocketAddress localBeforeConnect;
    private boolean isPeerUnreachable;

    DatagramEndpoint(Tcp tcp) {
        super(tcp, SocketSettings.ofDatagrams(DEFAULT_BUFFER_BYTES));
    }

    /** Converts an address, so that none of IPv6 is mistaken for the broadcast address. */
    static int ipv4(InetAddress address) throws SocketException {
        int value = Hosts.toInt(address);
        if (value != Hosts.UNROUTABLE || address instanceof Inet4Address) {
            return value;
        }
        if (address.isMulticastAddress()) {
            throw Incarnation.current().reject("it uses IPv6 multicast (" + address.getHostAddress() + ")");
        }
        throw noRouteTo(address);
    }

    @Override
    Ports ports() {
        return tcp.udp.ports;
    }

    @Override
    boolean canBind(InetAddress address) {
        return super.canBind(address)
                || address.isMulticastAddress()
                || (address instanceof Inet4Address && Hosts.isBroadcast(Hosts.toInt(address)));
    }

    @Override
    boolean sharesPort() {
        return options.get(SO_REUSEADDR);
    }

    /** Returns the local address, after binding to a free port if there is none. */
    InetSocketAddress ensureBound() throws SocketException {
        if (local == null) {
            bind(null);
        }
        return Objects.requireNonNull(local);
    }

    /** As in the JDK, this discards the datagrams that have already arrived. */
    void connect(InetSocketAddress target) throws SocketException {
        disconnect();
        int from = sourceFor(destination(target));
        localBeforeConnect = ensureBound();
        if (localBeforeConnect.getAddress().isAnyLocalAddress()) {
            local = Hosts.socketAddress(from, localBeforeConnect.getPort());
        }
        remote = target.getAddress().isAnyLocalAddress()
                ? Hosts.socketAddress(Hosts.LOOPBACK, target.getPort())
                : target;
        discardReceived();
    }

    void disconnect() {
        if (remote != null && !isClosed()) {
            remote = null;
            local = localBeforeConnect;
            isPeerUnreachable = false;
        }
    }

    /** Sends the remaining bytes of the buffers as one datagram, and returns their number. */
    int send(InetSocketAddress target, ByteBuffer... sources) throws SocketException {
        int to = destination(target);
        int from = sourceFor(to);
        reportUnreachablePeer();
        Datagram datagram = new Datagram(
                Datagram.Kind.of(to), from, ensureBound().getPort(), to, target.getPort(), gather(sources));
        if (datagram.kind == Datagram.Kind.UNICAST) {
            tcp.udp.unicast(datagram);
        } else {
            flood(datagram);
        }
        tcp.scheduler.poll();
        return datagram.data.length;
    }

    private void flood(Datagram datagram) {
        boolean isBroadcast = datagram.kind == Datagram.Kind.BROADCAST;
        boolean isOnLoopback = Hosts.isLoopback(datagram.fromAddress);
        if (isOnLoopback || isBroadcast || options.get(IP_MULTICAST_LOOP)) {
            tcp.udp.sendToSelf(datagram);
        }
        if (!isOnLoopback && (isBroadcast || options.get(IP_MULTICAST_TTL) > 0)) {
            tcp.udp.sendToOthers(datagram);
        }
    }

    private static byte[] gather(ByteBuffer[] sources) throws SocketException {
        long length = 0;
        for (ByteBuffer source : sources) {
            length += source.remaining();
        }
        if (length > Datagram.MAX_BYTES) {
            throw new SocketException("Message too long");
        }
        ByteBuffer data = ByteBuffer.allocate((int) length);
        for (ByteBuffer source : sources) {
            data.put(source);
        }
        return data.array();
    }

    private int destination(InetSocketAddress target) throws SocketException {
        if (Hosts.isUnknown(target)) {
            throw new SocketException("Unresolved address");
        }
        if (target.getPort() == 0) {
            throw new SocketException("Can't send to port 0");
        }
        int to = target.getAddress().isAnyLocalAddress() ? Hosts.LOOPBACK : ipv4(target.getAddress());
        if (Hosts.isBroadcast(to) && !options.get(SO_BROADCAST)) {
            throw new SocketException("Permission denied");
        }
        if (Datagram.Kind.of(to) == Datagram.Kind.UNICAST ? tcp.route(to) < 0 : tcp.node >= tcp.settings.hosts()) {
            throw noRouteTo(target.getAddress());
        }
        return to;
    }

    /** Returns the source address. That of a multicast or broadcast also identifies its interface. */
    private int sourceFor(int to) throws SocketException {
        int bound = Hosts.toInt(ensureBound().getAddress());
        GuestNetworkInterface chosen = Hosts.isMulticast(to) ? multicastInterface : null;
        if (Hosts.isLoopback(bound)) {
            boolean leavesNode =
                    chosen != null ? !chosen.isLoopback() : tcp.route(to) >= 0 && tcp.route(to) != tcp.node;
            if (leavesNode) {
                throw new SocketException("Invalid argument");
            }
            return bound;
        }
        int own = Hosts.addressOf(tcp.node);
        boolean isOnLoopback = chosen != null ? chosen.isLoopback() : Hosts.isLoopback(to) && bound != own;
        return isOnLoopback ? Hosts.LOOPBACK : own;
    }

    private static SocketException noRouteTo(InetAddress address) {
        return new NoRouteToHostException("No route to host: " + address + " is not a simulated host");
    }

    /** Returns whether a datagram for this socket's port matches its address, its peer and its groups. */
    boolean accepts(Datagram datagram) {
        int bound = boundAddress();
        return (bound == Hosts.ANY || bound == datagram.toAddress)
                && (remote == null
                        || (remote.getPort() == datagram.fromPort
                                && Hosts.toInt(remote.getAddress()) == datagram.fromAddress))
                && (datagram.kind != Datagram.Kind.MULTICAST
                        || memberships.stream().anyMatch(key -> key.accepts(datagram)));
    }

    /** Of the sockets that share a port, the most specific receives a unicast; among equals, the last that was bound. */
    int specificity() {
        return remote != null ? 2 : boundAddress() != Hosts.ANY ? 1 : 0;
    }

    private int boundAddress() {
        return Hosts.toInt(Objects.requireNonNull(local).getAddress());
    }

    /** As on Linux, an empty buffer has room for a datagram of any size. */
    void deliver(Datagram datagram) {
        if (datagram.kind == Datagram.Kind.UNREACHABLE) {
            isPeerUnreachable = remote != null;
        } else if (received.isEmpty() || receivedBytes + occupiedBy(datagram) <= options.get(SO_RCVBUF)) {
            received.add(datagram);
            receivedBytes += occupiedBy(datagram);
        }
        signal();
    }

    /** Returns the oldest datagram. Requires that {@code OP_READ} is ready. */
    Datagram take() throws PortUnreachableException {
        reportUnreachablePeer();
        Datagram datagram = received.remove();
        receivedBytes -= occupiedBy(datagram);
        return datagram;
    }

    private static int occupiedBy(Datagram datagram) {
        return datagram.data.length + OVERHEAD_BYTES;
    }

    private void reportUnreachablePeer() throws PortUnreachableException {
        if (isPeerUnreachable) {
            isPeerUnreachable = false;
            throw new PortUnreachableException();
        }
    }

    private void discardReceived() {
        received.clear();
        receivedBytes = 0;
    }

    <T> void setOption(SocketOption<T> option, @Nullable T value) {
        if (!option.equals(IP_MULTICAST_IF)) {
            options.set(option, value);
        } else if (value instanceof GuestNetworkInterface chosen) {
            multicastInterface = chosen;
        } else {
            throw new IllegalArgumentException("Invalid value '" + value + "' for " + option);
        }
    }

    @SuppressWarnings("unchecked") // to a guest, NetworkInterface is GuestNetworkInterface
    <T> @Nullable T getOption(SocketOption<T> option) {
        return option.equals(IP_MULTICAST_IF) ? (T) multicastInterface : options.get(option);
    }

    @Override
    int readyOps() {
        return received.isEmpty() && !isPeerUnreachable ? OP_WRITE : OP_READ | OP_WRITE;
    }

    @Override
    void closed() {
        memberships.clear();
        discardReceived();
    }
}
