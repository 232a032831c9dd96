package dev.lockstep.threads.net;

import dev.lockstep.threads.net.guest.AsyncProvider;
import dev.lockstep.threads.security.Tls;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.ProtocolFamily;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.List;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Replaces the JDK's methods that create sockets, channels and selectors. */
public final class Sockets {
    /** The substitute classes of this package. Their nested classes are scanned too. */
    public static final List<Class<?>> SUBSTITUTES = List.of(
            HostNames.class,
            Sockets.class,
            GuestSocket.class,
            GuestServerSocket.class,
            GuestNetworkInterface.class,
            GuestDatagramSocket.class,
            GuestMulticastSocket.class,
            DatagramChannels.class,
            GuestPipe.class,
            AsyncProvider.class,
            NetworkLogins.class,
            LockedStreams.class,
            LockedReaders.class,
            LockedWriters.class);

    private static final int ECHO_PORT = 7;

    private Sockets() {}

    @Replaces(SelectorProvider.class)
    public static SelectorProvider provider() {
        return GuestSelectorProvider.INSTANCE;
    }

    @Replaces(Selector.class)
    public static Selector open() throws IOException {
        return provider().openSelector();
    }

    /** Connects to the echo port, as the JDK does if it may not send ICMP. A refusal shows that the host is up. */
    @Replaces(InetAddress.class)
    public static boolean isReachable(InetAddress address, int timeoutMillis) throws IOException {
        try (Socket socket = new GuestSocket()) {
            socket.connect(new InetSocketAddress(address, ECHO_PORT), timeoutMillis);
            return true;
        } catch (ConnectException e) {
            return Connection.REFUSED.equals(e.getMessage());
        } catch (SocketTimeoutException | NoRouteToHostException e) {
            return false;
        }
    }

    /** Every node is one hop away, so the time to live has no effect. */
    @Replaces(InetAddress.class)
    public static boolean isReachable(
            InetAddress address, @Nullable GuestNetworkInterface through, int timeToLive, int timeoutMillis)
            throws IOException {
        if (timeToLive < 0 || timeoutMillis < 0) {
            throw new IllegalArgumentException((timeToLive < 0 ? "ttl" : "timeout") + " can't be negative");
        }
        boolean hasRoute = through == null
                || !through.isLoopback()
                || address.isLoopbackAddress()
                || GuestNetworkInterface.getByInetAddress(address) != null;
        return hasRoute && isReachable(address, timeoutMillis);
    }

    @Replaces(value = SocketFactory.class, delegates = true)
    public static Socket createSocket(SocketFactory factory) throws IOException {
        return isDefault(factory) ? new GuestSocket() : Tls.own(factory).createSocket();
    }

    @Replaces(value = SocketFactory.class, delegates = true)
    public static Socket createSocket(SocketFactory factory, String host, int port) throws IOException {
        return isDefault(factory)
                ? new GuestSocket(host, port)
                : Tls.own(factory).createSocket(host, port);
    }

    @Replaces(value = SocketFactory.class, delegates = true)
    public static Socket createSocket(SocketFactory factory, InetAddress host, int port) throws IOException {
        return isDefault(factory)
                ? new GuestSocket(host, port)
                : Tls.own(factory).createSocket(host, port);
    }

    @Replaces(value = SocketFactory.class, delegates = true)
    public static Socket createSocket(
            SocketFactory factory, String host, int port, @Nullable InetAddress localHost, int localPort)
            throws IOException {
        return isDefault(factory)
                ? new GuestSocket(host, port, localHost, localPort)
                : Tls.own(factory).createSocket(host, port, localHost, localPort);
    }

    @Replaces(value = SocketFactory.class, delegates = true)
    public static Socket createSocket(
            SocketFactory factory, InetAddress host, int port, @Nullable InetAddress localHost, int localPort)
            throws IOException {
        return isDefault(factory)
                ? new GuestSocket(host, port, localHost, localPort)
                : Tls.own(factory).createSocket(host, port, localHost, localPort);
    }

    @Replaces(value = ServerSocketFactory.class, delegates = true)
    public static ServerSocket createServerSocket(ServerSocketFactory factory) throws IOException {
        return isDefault(factory) ? new GuestServerSocket() : Tls.own(factory).createServerSocket();
    }

    @Replaces(value = ServerSocketFactory.class, delegates = true)
    public static ServerSocket createServerSocket(ServerSocketFactory factory, int port) throws IOException {
        return isDefault(factory)
                ? new GuestServerSocket(port)
                : Tls.own(factory).createServerSocket(port);
    }

    @Replaces(value = ServerSocketFactory.class, delegates = true)
    public static ServerSocket createServerSocket(ServerSocketFactory factory, int port, int backlog)
            throws IOException {
        return isDefault(factory)
                ? new GuestServerSocket(port, backlog)
                : Tls.own(factory).createServerSocket(port, backlog);
    }

    @Replaces(value = ServerSocketFactory.class, delegates = true)
    public static ServerSocket createServerSocket(
            ServerSocketFactory factory, int port, int backlog, @Nullable InetAddress address) throws IOException {
        return isDefault(factory)
                ? new GuestServerSocket(port, backlog, address)
                : Tls.own(factory).createServerSocket(port, backlog, address);
    }

    private static boolean isDefault(Object factory) {
        return factory.equals(SocketFactory.getDefault()) || factory.equals(ServerSocketFactory.getDefault());
    }

    /** The factory methods of {@link SocketChannel}. */
    public static final class Client {
        private Client() {}

        @Replaces(SocketChannel.class)
        public static SocketChannel open() throws IOException {
            return provider().openSocketChannel();
        }

        @Replaces(SocketChannel.class)
        public static SocketChannel open(ProtocolFamily family) throws IOException {
            return provider().openSocketChannel(family);
        }

        @Replaces(SocketChannel.class)
        public static SocketChannel open(SocketAddress address) throws IOException {
            SocketChannel channel =
                    address instanceof UnixDomainSocketAddress ? open(StandardProtocolFamily.UNIX) : open();
            channel.connect(address);
            return channel;
        }
    }

    /** The factory methods of {@link ServerSocketChannel}. */
    public static final class Server {
        private Server() {}

        @Replaces(ServerSocketChannel.class)
        public static ServerSocketChannel open() throws IOException {
            return provider().openServerSocketChannel();
        }

        @Replaces(ServerSocketChannel.class)
        public static ServerSocketChannel open(ProtocolFamily family) throws IOException {
            return provider().openServerSocketChannel(family);
        }
    }
}
