package dev.lockstep.threads.net;

import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.MembershipKey;
import java.nio.channels.NotYetConnectedException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The channel view of a {@link DatagramEndpoint}. */
final class GuestDatagramChannel extends DatagramChannel {
    final DatagramEndpoint endpoint = new DatagramEndpoint(Tcp.current());

    private @Nullable GuestDatagramSocket adaptor;

    GuestDatagramChannel() {
        super(GuestSelectorProvider.INSTANCE);
    }

    GuestDatagramSocket adaptor() {
        if (adaptor == null) {
            adaptor = new GuestMulticastSocket(this, true);
        }
        return adaptor;
    }

    MembershipKey addMembership(InetAddress group, GuestNetworkInterface device, @Nullable InetAddress source)
            throws IOException {
        if (!Hosts.isMulticast(DatagramEndpoint.ipv4(group))) {
            throw new IllegalArgumentException("Group not a multicast address");
        }
        endpoint.requireOpenChannel();
        for (GuestMembershipKey key : endpoint.memberships) {
            if (key.isFor(group, device)) {
                if (Objects.equals(source, key.sourceAddress())) {
                    return key;
                }
                if (source == null || key.sourceAddress() == null) {
                    throw new IllegalStateException("Already a member of the group");
                }
            }
        }
        GuestMembershipKey key = new GuestMembershipKey(this, group, Objects.requireNonNull(device), source);
        endpoint.memberships.add(key);
        return key;
    }

    @Override
    public DatagramChannel bind(@Nullable SocketAddress address) throws IOException {
        endpoint.requireOpenChannel();
        if (endpoint.local != null) {
            throw new AlreadyBoundException();
        }
        endpoint.bind(address == null ? null : GuestSocketChannel.resolved(address));
        return this;
    }

    @Override
    public DatagramChannel connect(SocketAddress address) throws IOException {
        InetSocketAddress target = GuestSocketChannel.resolved(address);
        endpoint.requireOpenChannel();
        if (isConnected()) {
            throw new AlreadyConnectedException();
        }
        endpoint.connect(target);
        return this;
    }

    @Override
    public DatagramChannel disconnect() {
        endpoint.disconnect();
        return this;
    }

    @Override
    public int send(ByteBuffer source, SocketAddress address) throws IOException {
        InetSocketAddress target = GuestSocketChannel.resolved(address);
        endpoint.requireOpenChannel();
        if (isConnected() && !target.equals(endpoint.remote)) {
            throw new AlreadyConnectedException();
        }
        return transmit(target, source);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return transmit(requirePeer(), source);
    }

    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        return transmit(requirePeer(), slice(sources, offset, length));
    }

    private int transmit(InetSocketAddress target, ByteBuffer... sources) throws IOException {
        return endpoint.isReady(OP_WRITE, this) ? endpoint.send(target, sources) : 0;
    }

    @Override
    public @Nullable SocketAddress receive(ByteBuffer target) throws IOException {
        endpoint.requireOpenChannel();
        endpoint.ensureBound();
        if (!canReceiveInto(target)) {
            return null;
        }
        Datagram datagram = endpoint.take();
        datagram.copyTo(target);
        return datagram.sender();
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        return (int) read(new ByteBuffer[] {target}, 0, 1);
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        ByteBuffer[] used = slice(targets, offset, length);
        requirePeer();
        boolean hasRoom = Arrays.stream(used).anyMatch(ByteBuffer::hasRemaining);
        return hasRoom && canReceiveInto(used) ? endpoint.take().copyTo(used) : 0;
    }

    private boolean canReceiveInto(ByteBuffer... targets) throws IOException {
        if (Arrays.stream(targets).anyMatch(ByteBuffer::isReadOnly)) {
            throw new IllegalArgumentException("Read-only buffer");
        }
        return endpoint.isReady(OP_READ, this);
    }

    @Override
    public <T> DatagramChannel setOption(SocketOption<T> option, @Nullable T value) throws IOException {
        endpoint.requireOpenChannel();
        endpoint.setOption(option, value);
        return this;
    }

    @Override
    public <T> @Nullable T getOption(SocketOption<T> option) throws IOException {
        endpoint.requireOpenChannel();
        return endpoint.getOption(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return endpoint.options.supported();
    }

    @Override
    public boolean isConnected() {
        return isOpen() && endpoint.remote != null;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        endpoint.requireOpenChannel();
        return endpoint.remote;
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        endpoint.requireOpenChannel();
        return endpoint.local;
    }

    @Override
    public DatagramSocket socket() {
        throw DatagramChannels.notRedirected("DatagramChannel.socket");
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface device) {
        throw DatagramChannels.notRedirected("DatagramChannel.join");
    }

    @Override
    public MembershipKey join(InetAddress group, NetworkInterface device, InetAddress source) {
        return join(group, device);
    }

    @Override
    protected void implCloseSelectableChannel() {
        endpoint.close();
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {}

    @Override
    public String toString() {
        return "DatagramChannel[" + (isOpen() ? "local=" + endpoint.local + " remote=" + endpoint.remote : "closed")
                + "]";
    }

    private InetSocketAddress requirePeer() throws ClosedChannelException {
        endpoint.requireOpenChannel();
        if (endpoint.remote == null) {
            throw new NotYetConnectedException();
        }
        return endpoint.remote;
    }

    private static ByteBuffer[] slice(ByteBuffer[] buffers, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, buffers.length);
        return Arrays.copyOfRange(buffers, offset, offset + length);
    }
}
