package dev.lockstep.threads.net;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AlreadyBoundException;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The channel view of a {@link Listener}. */
final class GuestServerSocketChannel extends ServerSocketChannel {
    final Listener listener;

    private final ServerSocket socket;

    GuestServerSocketChannel(Listener listener) {
        super(GuestSelectorProvider.INSTANCE);
        this.listener = listener;
        socket = new GuestServerSocket(listener, this);
    }

    @Override
    public ServerSocketChannel bind(@Nullable SocketAddress address, int backlog) throws IOException {
        listener.requireOpenChannel();
        if (listener.local != null) {
            throw new AlreadyBoundException();
        }
        listener.listen(address == null ? null : GuestSocketChannel.resolved(address), backlog);
        return this;
    }

    @Override
    public @Nullable SocketChannel accept() throws IOException {
        listener.requireOpenChannel();
        if (listener.local == null) {
            throw new NotYetBoundException();
        }
        return listener.isReady(SelectionKey.OP_ACCEPT, this) ? new GuestSocketChannel(listener.accept()) : null;
    }

    @Override
    public <T> ServerSocketChannel setOption(SocketOption<T> option, @Nullable T value) throws IOException {
        listener.requireOpenChannel();
        listener.options.set(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) throws IOException {
        listener.requireOpenChannel();
        return listener.options.get(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return listener.options.supported();
    }

    @Override
    public ServerSocket socket() {
        return socket;
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        listener.requireOpenChannel();
        return listener.local;
    }

    @Override
    protected void implCloseSelectableChannel() {
        listener.close();
    }

    @Override
    protected void implConfigureBlocking(boolean isBlocking) {}

    @Override
    public String toString() {
        return "ServerSocketChannel[" + (isOpen() ? listener.local : "closed") + "]";
    }
}
