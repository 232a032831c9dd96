package dev.lockstep.threads.net;

import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.channels.SelectionKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A listening socket. As on Linux, it ignores handshakes while its queue holds one more connection than the backlog. */
final class Listener extends Endpoint {
    private static final int DEFAULT_BACKLOG = 50;

    private final List<Connection> handshaking = new ArrayList<>();
    private final Queue<Connection> established = new ArrayDeque<>();
    private int backlog;

    Listener(Tcp tcp) {
        super(tcp, SocketSettings.ofListener(tcp.settings.bufferBytes()));
    }

    void listen(@Nullable SocketAddress address, int backlog) throws SocketException {
        bind(address);
        this.backlog = backlog < 1 ? DEFAULT_BACKLOG : backlog;
    }

    /** Returns the oldest established connection. There must be one. */
    Connection accept() {
        Connection connection = established.remove();
        connection.isConnected = true;
        return connection;
    }

    void receiveSyn(Segment syn) {
        for (Connection connection : handshaking) {
            if (connection.accepts(syn)) {
                connection.repeatHandshake();
                return;
            }
        }
        if (!isFull()) {
            handshaking.add(Connection.passive(this, syn));
        }
    }

    boolean isFull() {
        return established.size() > backlog;
    }

    void handshakeCompleted(Connection connection) {
        handshaking.remove(connection);
        established.add(connection);
        signal();
    }

    void handshakeFailed(Connection connection) {
        handshaking.remove(connection);
    }

    @Override
    int readyOps() {
        return established.isEmpty() ? 0 : SelectionKey.OP_ACCEPT;
    }

    @Override
    void closed() {
        List.copyOf(handshaking).forEach(Connection::abort);
        established.forEach(Connection::abort);
        established.clear();
    }
}
