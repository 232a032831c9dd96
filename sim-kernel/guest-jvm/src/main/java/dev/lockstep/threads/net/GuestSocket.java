package dev.lockstep.threads.net;

import static java.net.StandardSocketOptions.IP_TOS;
import static java.net.StandardSocketOptions.SO_KEEPALIVE;
import static java.net.StandardSocketOptions.SO_LINGER;
import static java.net.StandardSocketOptions.SO_RCVBUF;
import static java.net.StandardSocketOptions.SO_REUSEADDR;
import static java.net.StandardSocketOptions.SO_SNDBUF;
import static java.net.StandardSocketOptions.TCP_NODELAY;

import com.google.common.base.Strings;
import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketImpl;
import java.net.SocketOption;
import java.nio.channels.IllegalBlockingModeException;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The blocking view of a {@link Connection}: a plain socket, or the adaptor of a channel. Guests can extend it, so its
 * constructors and methods call no method that can be overridden unless the JDK's do.
 */
@Replaces(Socket.class)
@SuppressWarnings("UnsynchronizedOverridesSynchronized") // one guest thread runs at a time
public class GuestSocket extends Socket {
    private final @Nullable SocketChannel channel;
    private Connection connection;
    private int timeoutMillis;
    private boolean isOutputShutdown;
    private boolean isUrgentDataInline;
    private boolean isDirect;

    GuestSocket(Connection connection, @Nullable SocketChannel channel) throws SocketException {
        super(new AbsentSocketImpl());
        this.connection = connection;
        this.channel = channel;
    }

    public GuestSocket() throws SocketException {
        this(new Connection(Tcp.current()), null);
    }

    public GuestSocket(Proxy proxy) throws SocketException {
        this();
        if (proxy.type() != Proxy.Type.DIRECT) {
            throw Incarnation.current().reject("it opens a socket through a proxy");
        }
        isDirect = true;
    }

    protected GuestSocket(@Nullable SocketImpl implementation) throws SocketException {
        this();
        if (implementation != null) {
            throw Incarnation.current().reject("it opens a socket with its own SocketImpl");
        }
    }

    public GuestSocket(@Nullable String host, int port) throws IOException {
        this(Hosts.lookUp(host), port);
    }

    public GuestSocket(InetAddress host, int port) throws IOException {
        this(host, port, null, 0);
    }

    public GuestSocket(@Nullable String host, int port, @Nullable InetAddress localHost, int localPort)
            throws IOException {
        this(Hosts.lookUp(host), port, localHost, localPort);
    }

    public GuestSocket(InetAddress host, int port, @Nullable InetAddress localHost, int localPort) throws IOException {
        this();
        InetSocketAddress target = new InetSocketAddress(Objects.requireNonNull(host), port);
        connection.bind(new InetSocketAddress(localHost, localPort));
        connectTo(target, 0);
    }

    /** Makes this unconnected socket the view of an accepted connection. */
    final void adopt(Connection accepted) {
        connection.close();
        connection = accepted;
    }

    /** Waits until a stream can read or write. */
    final void await(int operation) throws IOException {
        requireBlocking();
        connection.await(operation, operation == SelectionKey.OP_READ ? timeoutMillis : 0, channel);
    }

    @Override
    public void connect(SocketAddress address) throws IOException {
        connect(address, 0);
    }

    @Override
    public void connect(SocketAddress address, int timeoutMillis) throws IOException {
        if (!(address instanceof InetSocketAddress target)) {
            throw new IllegalArgumentException("Unsupported address: " + address);
        }
        connectTo(target, checkedTimeout(timeoutMillis));
    }

    private void connectTo(InetSocketAddress target, int timeoutMillis) throws IOException {
        if (open().remote != null) {
            throw new SocketException("Already connected");
        }
        requireBlocking();
        rejectDefaultProxy(target);
        try {
            if (Hosts.isUnknown(target)) {
                throw Hosts.unknown(target.getHostString());
            }
            connection.connect(target);
            connection.await(SelectionKey.OP_CONNECT, timeoutMillis, channel);
            connection.finishConnect();
        } catch (IOException e) {
            release();
            throw e;
        }
    }

    /** The JDK would connect a plain socket through the SOCKS proxy that the system properties name. */
    private void rejectDefaultProxy(InetSocketAddress target) {
        if (channel == null
                && !isDirect
                && !Strings.isNullOrEmpty(SystemProperties.getProperty("socksProxyHost"))
                && (target.isUnresolved() || !target.getAddress().isLoopbackAddress())) {
            throw Incarnation.current()
                    .reject(
                            "it opens a socket through a proxy (java.net.Socket.connect) [remedy: remove the property socksProxyHost]");
        }
    }

    @Override
    public void bind(@Nullable SocketAddress address) throws IOException {
        connection.bind(address);
    }

    @Override
    public InputStream getInputStream() throws IOException {
        if (connected().isInputShut()) {
            throw new SocketException("Socket input is shutdown");
        }
        return new SocketStreams.Input(this, connection);
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        if (connected().isOutputShut()) {
            throw new SocketException("Socket output is shutdown");
        }
        return new SocketStreams.Output(this, connection);
    }

    @Override
    public void shutdownInput() throws IOException {
        if (connected().isInputShut() && channel == null) {
            throw new SocketException("Socket input is already shutdown");
        }
        connection.shutdownInput();
    }

    @Override
    public void shutdownOutput() throws IOException {
        if (connected().isOutputShut() && channel == null) {
            throw new SocketException("Socket output is already shutdown");
        }
        isOutputShutdown = true;
        connection.shutdownOutput();
    }

    @Override
    public void close() throws IOException {
        release();
    }

    @Override
    public void sendUrgentData(int data) {
        throw Incarnation.current().reject("it sends urgent data (java.net.Socket.sendUrgentData)");
    }

    @Override
    public @Nullable SocketChannel getChannel() {
        return channel;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        InetSocketAddress peer = peer();
        return peer == null ? null : peer.getAddress();
    }

    @Override
    public int getPort() {
        InetSocketAddress peer = peer();
        return peer == null ? 0 : peer.getPort();
    }

    @Override
    public @Nullable SocketAddress getRemoteSocketAddress() {
        return peer();
    }

    @Override
    public InetAddress getLocalAddress() {
        return localOrWildcard().getAddress();
    }

    @Override
    public int getLocalPort() {
        return connection.local == null ? -1 : connection.local.getPort();
    }

    @Override
    public @Nullable SocketAddress getLocalSocketAddress() {
        return connection.local == null ? null : localOrWildcard();
    }

    @Override
    public boolean isConnected() {
        return connection.isConnected;
    }

    @Override
    public boolean isBound() {
        return connection.local != null;
    }

    @Override
    public boolean isClosed() {
        return connection.isClosed();
    }

    @Override
    public boolean isInputShutdown() {
        return connection.isInputShut();
    }

    @Override
    public boolean isOutputShutdown() {
        return isOutputShutdown || (connection.isOutputShut() && !connection.isClosed());
    }

    @Override
    public void setSoTimeout(int millis) throws SocketException {
        connection.requireOpen();
        timeoutMillis = checkedTimeout(millis);
    }

    @Override
    public int getSoTimeout() throws SocketException {
        connection.requireOpen();
        return timeoutMillis;
    }

    @Override
    public void setOOBInline(boolean isOn) throws SocketException {
        connection.requireOpen();
        isUrgentDataInline = isOn;
    }

    @Override
    public boolean getOOBInline() throws SocketException {
        connection.requireOpen();
        return isUrgentDataInline;
    }

    @Override
    public void setSoLinger(boolean isOn, int seconds) throws SocketException {
        if (isOn && seconds < 0) {
            throw new IllegalArgumentException("Invalid value for SO_LINGER");
        }
        open().setOption(SO_LINGER, isOn ? seconds : -1);
    }

    @Override
    public int getSoLinger() throws SocketException {
        return open().options.get(SO_LINGER);
    }

    @Override
    public void setTcpNoDelay(boolean isOn) throws SocketException {
        open().setOption(TCP_NODELAY, isOn);
    }

    @Override
    public boolean getTcpNoDelay() throws SocketException {
        return open().options.get(TCP_NODELAY);
    }

    @Override
    public void setKeepAlive(boolean isOn) throws SocketException {
        open().setOption(SO_KEEPALIVE, isOn);
    }

    @Override
    public boolean getKeepAlive() throws SocketException {
        return open().options.get(SO_KEEPALIVE);
    }

    @Override
    public void setReuseAddress(boolean isOn) throws SocketException {
        open().setOption(SO_REUSEADDR, isOn);
    }

    @Override
    public boolean getReuseAddress() throws SocketException {
        return open().options.get(SO_REUSEADDR);
    }

    @Override
    public void setTrafficClass(int value) throws SocketException {
        open().setOption(IP_TOS, value);
    }

    @Override
    public int getTrafficClass() throws SocketException {
        return open().options.get(IP_TOS);
    }

    @Override
    public void setSendBufferSize(int bytes) throws SocketException {
        open().setOption(SO_SNDBUF, checkedSize(bytes));
    }

    @Override
    public int getSendBufferSize() throws SocketException {
        return open().options.get(SO_SNDBUF);
    }

    @Override
    public void setReceiveBufferSize(int bytes) throws SocketException {
        open().setOption(SO_RCVBUF, checkedSize(bytes));
    }

    @Override
    public int getReceiveBufferSize() throws SocketException {
        return open().options.get(SO_RCVBUF);
    }

    @Override
    public <T> Socket setOption(SocketOption<T> option, @Nullable T value) throws IOException {
        open().setOption(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) throws IOException {
        return open().options.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return connection.options.supported();
    }

    @Override
    public String toString() {
        InetSocketAddress peer = peer();
        return peer == null
                ? "Socket[unconnected]"
                : "Socket[addr=" + peer.getAddress() + ",port=" + peer.getPort() + ",localport="
                        + localOrWildcard().getPort() + "]";
    }

    static int checkedTimeout(int millis) {
        if (millis < 0) {
            throw new IllegalArgumentException("timeout can't be negative");
        }
        return millis;
    }

    static int checkedSize(int bytes) {
        if (bytes <= 0) {
            throw new IllegalArgumentException("Invalid buffer size: " + bytes);
        }
        return bytes;
    }

    private @Nullable InetSocketAddress peer() {
        return connection.isConnected ? connection.remote : null;
    }

    private InetSocketAddress localOrWildcard() {
        InetSocketAddress local = connection.local;
        if (local == null) {
            return Hosts.socketAddress(Hosts.ANY, 0);
        }
        return connection.isClosed() && channel == null ? Hosts.socketAddress(Hosts.ANY, local.getPort()) : local;
    }

    private void release() throws IOException {
        if (channel == null) {
            connection.shutdownAndClose();
        } else {
            channel.close();
        }
    }

    private void requireBlocking() {
        if (channel != null && !channel.isBlocking()) {
            throw new IllegalBlockingModeException();
        }
    }

    private Connection open() throws SocketException {
        connection.requireOpen();
        return connection;
    }

    private Connection connected() throws SocketException {
        if (!open().isConnected) {
            throw new SocketException("Socket is not connected");
        }
        return connection;
    }
}
