package dev.lockstep.threads.net;

import static java.net.StandardSocketOptions.IP_TOS;
import static java.net.StandardSocketOptions.SO_BROADCAST;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_SNDBUF;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import dev.lockstep.threads.scheduler.JdkInternals;
import dev.lockstep.threads.substitution.Replaces;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.invoke.VarHandle;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.MembershipKey;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The blocking view of a {@link DatagramEndpoint}: a plain socket, or the adaptor of a channel. It replaces {@link DatagramSocket}
 * whole, because a subclass of {@link MulticastSocket} could not avoid opening a real socket.
 */
@Replaces(DatagramSocket.class)
public class GuestDatagramSocket implements Closeable {
    private final GuestDatagramChannel channel;
    private final DatagramEndpoint endpoint;
    private final boolean isAdaptor;
    private int timeoutMillis;

    GuestDatagramSocket(GuestDatagramChannel channel, boolean isAdaptor) {
        this.channel = channel;
        this.isAdaptor = isAdaptor;
        endpoint = channel.endpoint;
    }

    GuestDatagramSocket(@Nullable SocketAddress address, boolean reusesAddress) throws SocketException {
        this(new GuestDatagramChannel(), false);
        endpoint.options.set(SO_REUSEADDR, reusesAddress);
        endpoint.options.set(SO_BROADCAST, true);
        if (address != null) {
            endpoint.bind(address);
        }
    }

    public GuestDatagramSocket() throws SocketException {
        this(0);
    }

    public GuestDatagramSocket(int port) throws SocketException {
        this(port, null);
    }

    public GuestDatagramSocket(int port, @Nullable InetAddress address) throws SocketException {
        this(address == null ? Hosts.socketAddress(Hosts.ANY, port) : new InetSocketAddress(address, port));
    }

    public GuestDatagramSocket(@Nullable SocketAddress address) throws SocketException {
        this(address, false);
    }

    public void bind(@Nullable SocketAddress address) throws SocketException {
        endpoint.bind(address);
    }

    public void connect(@Nullable InetAddress address, int port) {
        try {
            connectTo(address == null ? null : new InetSocketAddress(address, port));
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void connect(@Nullable SocketAddress address) throws SocketException {
        connectTo(address);
    }

    private void connectTo(@Nullable SocketAddress address) throws SocketException {
        if (address == null) {
            throw new IllegalArgumentException("Address can't be null");
        }
        if (!endpoint.isClosed()) {
            endpoint.connect(Endpoint.internetAddress(address));
        }
    }

    public void disconnect() {
        endpoint.disconnect();
    }

    public void send(DatagramPacket packet) throws IOException {
        await(OP_WRITE);
        InetSocketAddress peer = endpoint.remote;
        if (packet.getAddress() == null) {
            if (peer == null) {
                throw new IllegalArgumentException("Address not set");
            }
            packet.setSocketAddress(peer);
        }
        InetSocketAddress target = Endpoint.internetAddress(packet.getSocketAddress());
        if (peer != null && !peer.equals(target)) {
            throw new IllegalArgumentException("Connected and packet address differ");
        }
        endpoint.send(target, ByteBuffer.wrap(packet.getData(), packet.getOffset(), packet.getLength()));
    }

    public void receive(DatagramPacket packet) throws IOException {
        await(OP_READ);
        Packets.fill(packet, endpoint.take());
    }

    private void await(int operation) throws IOException {
        open().ensureBound();
        if (!channel.isBlocking()) {
            throw new IllegalBlockingModeException();
        }
        try {
            endpoint.await(operation, timeoutMillis, isAdaptor ? channel : null);
        } catch (AsynchronousCloseException e) {
            throw e instanceof ClosedByInterruptException ? e : new SocketException("Socket closed");
        }
    }

    public void joinGroup(SocketAddress group, @Nullable GuestNetworkInterface device) throws IOException {
        if (membership(groupOf(group), orDefault(device)) != null) {
            throw new SocketException("Already a member of group");
        }
        channel.addMembership(groupOf(group), orDefault(device), null);
    }

    public void leaveGroup(SocketAddress group, @Nullable GuestNetworkInterface device) throws IOException {
        MembershipKey key = membership(groupOf(group), orDefault(device));
        if (key == null) {
            throw new SocketException("Not a member of group");
        }
        key.drop();
    }

    private @Nullable MembershipKey membership(InetAddress group, GuestNetworkInterface device) throws SocketException {
        return open().memberships.stream()
                .filter(key -> key.isFor(group, device))
                .findFirst()
                .orElse(null);
    }

    private static InetAddress groupOf(SocketAddress address) throws SocketException {
        InetAddress group = GuestSocketChannel.resolved(address).getAddress();
        if (!group.isMulticastAddress()) {
            throw new SocketException("Not a multicast address");
        }
        return group;
    }

    /** Returns the given interface, else the one that is set for multicasts, else {@code eth0}. */
    final GuestNetworkInterface orDefault(@Nullable GuestNetworkInterface device) throws SocketException {
        GuestNetworkInterface chosen = device != null ? device : open().multicastInterface;
        return chosen != null
                ? chosen
                : GuestNetworkInterface.networkInterfaces()
                        .findFirst()
                        .orElseThrow(() -> new SocketException("No such device"));
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean isClosed() {
        return endpoint.isClosed();
    }

    public boolean isBound() {
        return endpoint.local != null;
    }

    public boolean isConnected() {
        return endpoint.remote != null;
    }

    public @Nullable DatagramChannel getChannel() {
        return isAdaptor ? channel : null;
    }

    public @Nullable InetAddress getInetAddress() {
        return endpoint.remote == null ? null : endpoint.remote.getAddress();
    }

    public int getPort() {
        return endpoint.remote == null ? -1 : endpoint.remote.getPort();
    }

    public @Nullable SocketAddress getRemoteSocketAddress() {
        return endpoint.remote;
    }

    public @Nullable SocketAddress getLocalSocketAddress() {
        return endpoint.isClosed() ? null : endpoint.local;
    }

    public @Nullable InetAddress getLocalAddress() {
        return endpoint.isClosed() ? null : localOrWildcard().getAddress();
    }

    public int getLocalPort() {
        return endpoint.isClosed() ? -1 : localOrWildcard().getPort();
    }

    private InetSocketAddress localOrWildcard() {
        return endpoint.local == null ? Hosts.socketAddress(Hosts.ANY, 0) : endpoint.local;
    }

    public void setSoTimeout(int millis) throws SocketException {
        endpoint.requireOpen();
        timeoutMillis = GuestSocket.checkedTimeout(millis);
    }

    public int getSoTimeout() throws SocketException {
        endpoint.requireOpen();
        return timeoutMillis;
    }

    public void setSendBufferSize(int bytes) throws SocketException {
        open().options.set(SO_SNDBUF, GuestSocket.checkedSize(bytes));
    }

    public int getSendBufferSize() throws SocketException {
        return open().options.get(SO_SNDBUF);
    }

    public void setReceiveBufferSize(int bytes) throws SocketException {
        open().options.set(SO_RCVBUF, GuestSocket.checkedSize(bytes));
    }

    public int getReceiveBufferSize() throws SocketException {
        return open().options.get(SO_RCVBUF);
    }

    public void setReuseAddress(boolean isOn) throws SocketException {
        open().options.set(SO_REUSEADDR, isOn);
    }

    public boolean getReuseAddress() throws SocketException {
        return open().options.get(SO_REUSEADDR);
    }

    public void setBroadcast(boolean isOn) throws SocketException {
        open().options.set(SO_BROADCAST, isOn);
    }

    public boolean getBroadcast() throws SocketException {
        return open().options.get(SO_BROADCAST);
    }

    public void setTrafficClass(int value) throws SocketException {
        open().options.set(IP_TOS, value);
    }

    public int getTrafficClass() throws SocketException {
        return open().options.get(IP_TOS);
    }

    public <T> GuestDatagramSocket setOption(SocketOption<T> option, @Nullable T value) throws IOException {
        channel.setOption(option, value);
        return this;
    }

    public <T> @Nullable T getOption(SocketOption<T> option) throws IOException {
        return channel.getOption(option);
    }

    public Set<SocketOption<?>> supportedOptions() {
        return channel.supportedOptions();
    }

    @Override
    public String toString() {
        return "DatagramSocket[local=" + endpoint.local + "]";
    }

    final DatagramEndpoint open() throws SocketException {
        endpoint.requireOpen();
        return endpoint;
    }

    /** A packet keeps its capacity when it receives a short datagram, but has no public method that reads or preserves it. */
    private static final class Packets {
        private static final VarHandle CAPACITY = capacityField();

        static void fill(DatagramPacket packet, Datagram datagram) {
            int capacity = (int) CAPACITY.get(packet);
            packet.setLength(datagram.copyTo(ByteBuffer.wrap(packet.getData(), packet.getOffset(), capacity)));
            CAPACITY.set(packet, capacity);
            packet.setSocketAddress(datagram.sender());
        }

        private static VarHandle capacityField() {
            try {
                return JdkInternals.privilegedLookup().findVarHandle(DatagramPacket.class, "bufLength", int.class);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("this JDK's DatagramPacket has no field bufLength", e);
            }
        }
    }
}
