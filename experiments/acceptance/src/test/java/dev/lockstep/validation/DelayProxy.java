package dev.lockstep.validation;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/** Forwards TCP and UDP to one target, with a constant delay in each direction and without loss or reordering. */
final class DelayProxy implements AutoCloseable {

    private static final int BUFFER_BYTES = 65_536;
    private static final ThreadFactory DAEMONS =
            new ThreadFactoryBuilder().setDaemon(true).build();

    private interface Io {
        void run() throws IOException;
    }

    /** Decides when the data of one TCP connection leaves its sender. */
    interface Connection {

        Connection UNRESTRICTED = (data, towardsTarget) -> System.nanoTime();

        /** Returns a {@link System#nanoTime}, and may block to hold the data. Empty data is the end of the stream. */
        long departureNanos(byte[] data, boolean towardsTarget);
    }

    private final Supplier<Connection> connections;
    private final InetSocketAddress target;
    private final long delayNanos;
    private final Set<Closeable> sockets = ConcurrentHashMap.newKeySet();
    // One thread, so that data is sent in the order in which it is due.
    private final ScheduledExecutorService sender =
            new ScheduledThreadPoolExecutor(1, DAEMONS, new ThreadPoolExecutor.DiscardPolicy());

    DelayProxy(
            InetSocketAddress address, InetSocketAddress target, Duration oneWayDelay, Supplier<Connection> connections)
            throws IOException {
        this.connections = connections;
        this.target = target;
        this.delayNanos = oneWayDelay.toNanos();
        ServerSocket tcp = register(new ServerSocket(address.getPort(), 128, address.getAddress()));
        DatagramSocket udp = register(new DatagramSocket(address));
        spawn(() -> acceptConnections(tcp));
        spawn(() -> forwardDatagrams(udp));
    }

    private void acceptConnections(ServerSocket listener) throws IOException {
        while (true) {
            Socket client = register(listener.accept());
            spawn(() -> connect(client));
        }
    }

    private void connect(Socket client) {
        Socket server = register(new Socket());
        // The kernel completes the handshake at once, so the client's first bytes wait for the round trip it would
        // take.
        long establishedNanos = System.nanoTime() + 2 * delayNanos;
        try {
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            server.connect(target);
            Connection connection = connections.get();
            spawn(() ->
                    copy(client, server, data -> Math.max(connection.departureNanos(data, true), establishedNanos)));
            copy(server, client, data -> connection.departureNanos(data, false));
        } catch (IOException refused) {
            discard(server);
            sendAt(establishedNanos, () -> discard(client));
        }
    }

    private void copy(Socket from, Socket to, ToLongFunction<byte[]> departureNanos) {
        // Each scheduled task runs the oldest action, so the stream stays in order even if two due times are equal.
        Queue<Io> inFlight = new ConcurrentLinkedQueue<>();
        ObjLongConsumer<Io> send = (action, leavesNanos) -> {
            inFlight.add(action);
            sendAt(leavesNanos + delayNanos, () -> inFlight.remove().run());
        };
        byte[] buffer = new byte[BUFFER_BYTES];
        untilClosed(() -> {
            int length;
            while ((length = from.getInputStream().read(buffer)) >= 0) {
                byte[] data = Arrays.copyOf(buffer, length);
                send.accept(() -> to.getOutputStream().write(data), departureNanos.applyAsLong(data));
            }
        });
        send.accept(() -> discard(to), departureNanos.applyAsLong(new byte[0]));
    }

    /** Gives each source its own socket towards the target, as a NAT does, so that replies are delayed too. */
    private void forwardDatagrams(DatagramSocket listener) throws IOException {
        Map<SocketAddress, DatagramSocket> upstreams = new HashMap<>();
        DatagramPacket packet = new DatagramPacket(new byte[BUFFER_BYTES], BUFFER_BYTES);
        while (true) {
            listener.receive(packet);
            SocketAddress source = packet.getSocketAddress();
            if (!upstreams.containsKey(source)) {
                DatagramSocket upstream = register(new DatagramSocket(0, listener.getLocalAddress()));
                upstreams.put(source, upstream);
                spawn(() -> forwardReplies(upstream, listener, source));
            }
            sendLater(packet, upstreams.get(source), target);
        }
    }

    private void forwardReplies(DatagramSocket upstream, DatagramSocket listener, SocketAddress source)
            throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[BUFFER_BYTES], BUFFER_BYTES);
        while (true) {
            upstream.receive(packet);
            sendLater(packet, listener, source);
        }
    }

    private void sendLater(DatagramPacket packet, DatagramSocket socket, SocketAddress destination) {
        byte[] data = Arrays.copyOf(packet.getData(), packet.getLength());
        sendAt(System.nanoTime() + delayNanos, () -> socket.send(new DatagramPacket(data, data.length, destination)));
    }

    private void sendAt(long dueNanos, Io action) {
        var _ = sender.schedule(() -> untilClosed(action), dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    private static void spawn(Io action) {
        DAEMONS.newThread(() -> untilClosed(action)).start();
    }

    private static void untilClosed(Io action) {
        try {
            action.run();
        } catch (IOException closed) {
            // The peer was killed or the proxy was closed: the data is lost, as it would be on a network.
        }
    }

    private <T extends Closeable> T register(T socket) {
        sockets.add(socket);
        return socket;
    }

    private void discard(Closeable socket) {
        sockets.remove(socket);
        untilClosed(socket::close);
    }

    @Override
    public void close() {
        sender.shutdownNow();
        sockets.forEach(this::discard);
    }
}
