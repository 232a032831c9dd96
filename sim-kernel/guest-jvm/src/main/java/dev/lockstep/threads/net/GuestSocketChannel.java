package dev.lockstep.threads.net;

import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import dev.lockstep.threads.scheduler.Monitors;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.NoConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The channel view of a {@link Connection}. */
final class GuestSocketChannel extends SocketChannel {
    final Connection connection;

    private final Socket socket;

    GuestSocketChannel(Connection connection) throws SocketException {
        super(GuestSelectorProvider.INSTANCE);
        this.connection = connection;
        socket = new GuestSocket(connection, this);
    }

    static InetSocketAddress resolved(SocketAddress address) {
        InetSocketAddress internet = Endpoint.internetAddress(Objects.requireNonNull(address));
        if (Hosts.isUnknown(internet)) {
            throw new UnresolvedAddressException();
        }
        return internet;
    }

    @Override
    public SocketChannel bind(@Nullable SocketAddress address) throws IOException {
        connection.requireOpenChannel();
        if (connection.local != null) {
            throw isConnectionPending() ? new ConnectionPendingException() : new AlreadyBoundException();
        }
        connection.bind(address == null ? null : resolved(address));
        return this;
    }

    @Override
    public boolean connect(SocketAddress address) throws IOException {
        InetSocketAddress target = resolved(address);
        connection.requireOpenChannel();
        if (connection.remote != null) {
            throw connection.isConnected ? new AlreadyConnectedException() : new ConnectionPendingException();
        }
        try {
            connection.connect(target);
        } catch (IOException e) {
            close();
            throw e;
        }
        return finishConnect();
    }

    @Override
    public boolean finishConnect() throws IOException {
        connection.requireOpenChannel();
        if (connection.remote == null) {
            throw new NoConnectionPendingException();
        }
        try {
            if (!connection.isConnected && connection.isReady(OP_CONNECT, this)) {
                connection.finishConnect();
            }
            return connection.isConnected;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    @Override
    public int read(ByteBuffer target) throws IOException {
        requireConnected();
        if (target.isReadOnly()) {
            throw new IllegalArgumentException("Read-only buffer");
        }
        if (!target.hasRemaining()) {
            return connection.isInputShut() ? -1 : 0;
        }
        return connection.isReady(OP_READ, this) ? connection.read(target) : 0;
    }

    @Override
    public long read(ByteBuffer[] targets, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, targets.length);
        requireConnected();
        long total = 0;
        for (int i = offset; i < offset + length && (total == 0 || connection.available() > 0); i++) {
            total += read(targets[i]);
            if (total < 0 || targets[i].hasRemaining()) {
                break;
            }
        }
        return total;
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source}, 0, 1);
    }

    /** Holds the write lock, so that the bytes of blocking calls do not interleave. */
    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, sources.length);
        Monitors monitors = connection.tcp.scheduler.monitors();
        monitors.enter(connection);
        try {
            requireConnected();
            if (connection.isOutputShut()) {
                throw new AsynchronousCloseException();
            }
            long total = 0;
            for (int i = offset; i < offset + length; i++) {
                total += writeLocked(sources[i]);
                if (sources[i].hasRemaining()) {
                    break;
                }
            }
            return total;
        } finally {
            monitors.exit(connection);
        }
    }

    private int writeLocked(ByteBuffer source) throws IOException {
        int total = 0;
        while (source.hasRemaining() && (total == 0 || isBlocking()) && connection.isReady(OP_WRITE, this)) {
            total += connection.write(source);
        }
        return total;
    }

    @Override
    public SocketChannel shutdownInput() throws IOException {
        requireConnected();
        connection.shutdownInput();
        return this;
    }

    @Override
    public SocketChannel shutdownOutput() throws IOException {
        requireConnected();
        connection.shutdownOutput();
        return this;
    }

    @Override
    public <T> SocketChannel setOption(SocketOption<T> option, @Nullable T value) throws IOException {
        connection.requireOpenChannel();
        connection.setOption(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) throws IOException {
        connection.requireOpenChannel();
        return connection.options.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return connection.options.supported();
    }

    @Override
    public Socket socket() {
        return socket;
    }

    @Override
    public boolean isConnected() {
        return isOpen() && connection.isConnected;
    }

    @Override
    public boolean isConnectionPending() {
        return isOpen() && connection.remote != null && !connection.isConnected;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        connection.requireOpenChannel();
        return connection.remote;
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        connection.requireOpenChannel();
        return connection.local;
    }

    @Override
    protected void implCloseSelectableChannel() {
        if (isRegistered()) {
            connection.shutdownAndClose();
        } else {
            connection.close();
        }
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {}

    @Override
    public String toString() {
        return "SocketChannel[" + (isOpen() ? "local=" + connection.local + " remote=" + connection.remote : "closed")
                + "]";
    }

    private void requireConnected() throws ClosedChannelException {
        connection.requireOpenChannel();
        if (!connection.isConnected) {
            throw new NotYetConnectedException();
        }
    }
}
