package dev.lockstep.threads.net;

import dev.lockstep.threads.scheduler.Poll;
import dev.lockstep.threads.scheduler.Scheduler;
import dev.lockstep.threads.scheduler.WaitQueue;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the file descriptor of a socket refers to. The JDK's sockets and channels are views of it. */
abstract sealed class Endpoint permits Listener, Connection, DatagramEndpoint, PipeEnd {
    final Tcp tcp;
    final SocketSettings options;
    final List<GuestSelectionKey> keys = new ArrayList<>(1);

    @Nullable
    InetSocketAddress local;

    private final WaitQueue waiters;
    private boolean isClosed;

    Endpoint(Tcp tcp, SocketSettings options) {
        this.tcp = tcp;
        this.options = options;
        waiters = new WaitQueue(tcp.scheduler);
    }

    /** Returns the operations that would not block, as the bits of {@link SelectionKey}. */
    abstract int readyOps();

    /** Called once, when the program closes the socket. */
    abstract void closed();

    /** Returns the ports of this socket's protocol. */
    Ports ports() {
        return tcp.ports;
    }

    boolean canBind(InetAddress address) {
        return address.isAnyLocalAddress() || tcp.route(Hosts.toInt(address)) == tcp.node;
    }

    /** Two sockets can have the same address and port if this is true for both. */
    boolean sharesPort() {
        return false;
    }

    static InetSocketAddress internetAddress(SocketAddress address) {
        if (address instanceof InetSocketAddress internet) {
            return internet;
        }
        throw new UnsupportedAddressTypeException();
    }

    /** Binds to the address, or to a free port on all interfaces if it is null. */
    final void bind(@Nullable SocketAddress address) throws SocketException {
        requireOpen();
        if (local != null) {
            throw new SocketException("Already bound");
        }
        InetSocketAddress wanted = address == null ? Hosts.socketAddress(Hosts.ANY, 0) : internetAddress(address);
        if (Hosts.isUnknown(wanted)) {
            throw new SocketException("Unresolved address");
        }
        int host = Hosts.toInt(wanted.getAddress());
        if (!canBind(wanted.getAddress())) {
            throw new BindException("Cannot assign requested address");
        }
        local = new InetSocketAddress(wanted.getAddress(), ports().bind(this, host, wanted.getPort()));
    }

    final void close() {
        if (!isClosed) {
            isClosed = true;
            if (local != null) {
                ports().release(this, local.getPort());
            }
            closed();
            signal();
        }
    }

    final boolean isClosed() {
        return isClosed;
    }

    final void requireOpen() throws SocketException {
        if (isClosed) {
            throw new SocketException("Socket is closed");
        }
    }

    final void requireOpenChannel() throws ClosedChannelException {
        if (isClosed) {
            throw new ClosedChannelException();
        }
    }

    /**
     * Waits until an operation is ready.
     *
     * @param timeoutMillis 0 for no timeout
     * @param channel the channel, which an interrupt closes; null for a plain socket, which only a virtual thread's interrupt closes
     */
    final void await(int operation, int timeoutMillis, @Nullable SelectableChannel channel) throws IOException {
        Scheduler scheduler = tcp.scheduler;
        long deadlineNanos = waiters.deadlineAfter(timeoutMillis);
        while (true) {
            if (channel != null && scheduler.running().isInterrupted()) {
                channel.close();
                throw new ClosedByInterruptException();
            }
            if (scheduler.running().isVirtual()
                    && scheduler.running().isInterrupted()
                    && (readyOps() & operation) == 0) {
                close();
                throw new SocketException("Closed by interrupt");
            }
            if (isClosed) {
                throw channel == null ? new SocketException("Socket closed") : new AsynchronousCloseException();
            }
            if ((readyOps() & operation) != 0) {
                return;
            }
            if (scheduler.nowNanos() >= deadlineNanos) {
                throw new SocketTimeoutException(nameOf(operation) + " timed out");
            }
            waiters.await(deadlineNanos);
        }
    }

    /** Returns whether an operation of a channel is ready, after waiting for it if the channel is blocking. */
    final boolean isReady(int operation, SelectableChannel channel) throws IOException {
        if (channel.isBlocking()) {
            await(operation, 0, channel);
        } else if ((readyOps() & operation) == 0) {
            tcp.scheduler.poll(Poll.SOCKET);
            return false;
        }
        return true;
    }

    /** Wakes the threads and selectors that wait for this socket. */
    final void signal() {
        waiters.wakeAll();
        for (int i = 0; i < keys.size(); i++) {
            keys.get(i).signal();
        }
    }

    private String nameOf(int operation) {
        return switch (operation) {
            case SelectionKey.OP_ACCEPT -> "Accept";
            case SelectionKey.OP_CONNECT -> "Connect";
            default -> this instanceof DatagramEndpoint ? "Receive" : "Read";
        };
    }
}
