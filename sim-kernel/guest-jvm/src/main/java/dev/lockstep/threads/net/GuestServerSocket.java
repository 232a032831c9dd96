package dev.lockstep.threads.net;

import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;

import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The blocking view of a {@link Listener}: a plain server socket, or the adaptor of a channel. */
@Replaces(ServerSocket.class)
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // one guest thread runs at a time
public class GuestServerSocket extends ServerSocket {
    private final Listener listener;
    private final @Nullable ServerSocketChannel channel;
    private int timeoutMillis;

    GuestServerSocket(Listener listener, @Nullable ServerSocketChannel channel) {
        super(new AbsentSocketImpl());
        this.listener = listener;
        this.channel = channel;
    }

    public GuestServerSocket() {
        this(new Listener(Tcp.current()), null);
    }

    public GuestServerSocket(int port) throws IOException {
        this(port, 0, null);
    }

    public GuestServerSocket(int port, int backlog) throws IOException {
        this(port, backlog, null);
    }

    public GuestServerSocket(int port, int backlog, @Nullable InetAddress address) throws IOException {
        this();
        listener.listen(new InetSocketAddress(address, port), backlog);
    }

    /** Replaces the final method through which a subclass accepts a connection into its own kind of socket. */
    @Replaces(ServerSocket.class)
    public static void implAccept(ServerSocket server, Socket socket) throws IOException {
        ((GuestSocket) socket).adopt(((GuestServerSocket) server).nextConnection());
    }

    @Override
    public Socket accept() throws IOException {
        Connection connection = nextConnection();
        return channel == null ? new GuestSocket(connection, null) : new GuestSocketChannel(connection).socket();
    }

    private Connection nextConnection() throws IOException {
        if (open().local == null) {
            throw new SocketException("Socket is not bound yet");
        }
        if (channel != null && !channel.isBlocking() && listener.readyOps() == 0) {
            throw new IllegalBlockingModeException();
        }
        listener.await(SelectionKey.OP_ACCEPT, timeoutMillis, channel);
        return listener.accept();
    }

    @Override
    public void bind(@Nullable SocketAddress address) throws IOException {
        bind(address, 0);
    }

    @Override
    public void bind(@Nullable SocketAddress address, int backlog) throws IOException {
        listener.listen(address, backlog);
    }

    @Override
    public void close() throws IOException {
        if (channel == null) {
            listener.close();
        } else {
            channel.close();
        }
    }

    @Override
    public @Nullable ServerSocketChannel getChannel() {
        return channel;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return listener.local == null ? null : listener.local.getAddress();
    }

    @Override
    public int getLocalPort() {
        return listener.local == null ? -1 : listener.local.getPort();
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return listener.local;
    }

    @Override
    public boolean isBound() {
        return listener.local != null;
    }

    @Override
    public boolean isClosed() {
        return listener.isClosed();
    }

    @Override
    public void setSoTimeout(int millis) throws SocketException {
        listener.requireOpen();
        timeoutMillis = GuestSocket.checkedTimeout(millis);
    }

    @Override
    public int getSoTimeout() throws SocketException {
        listener.requireOpen();
        return timeoutMillis;
    }

    @Override
    public void setReuseAddress(boolean isOn) throws SocketException {
        open().options.set(SO_REUSEADDR, isOn);
    }

    @Override
    public boolean getReuseAddress() throws SocketException {
        return open().options.get(SO_REUSEADDR);
    }

    @Override
    public void setReceiveBufferSize(int bytes) throws SocketException {
        open().options.set(SO_RCVBUF, GuestSocket.checkedSize(bytes));
    }

    @Override
    public int getReceiveBufferSize() throws SocketException {
        return open().options.get(SO_RCVBUF);
    }

    @Override
    public <T> ServerSocket setOption(SocketOption<T> option, @Nullable T value) throws IOException {
        open().options.set(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) throws IOException {
        return open().options.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return listener.options.supported();
    }

    @Override
    public String toString() {
        InetSocketAddress local = listener.local;
        return local == null
                ? "ServerSocket[unbound]"
                : "ServerSocket[addr=" + local.getAddress() + ",localport=" + local.getPort() + "]";
    }

    private Listener open() throws SocketException {
        listener.requireOpen();
        return listener;
    }
}
