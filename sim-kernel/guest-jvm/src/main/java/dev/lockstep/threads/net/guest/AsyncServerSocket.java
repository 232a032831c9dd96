package dev.lockstep.threads.net.guest;

import static java.nio.channels.SelectionKey.OP_ACCEPT;

import java.io.IOException;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.AcceptPendingException;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.NotYetBoundException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.ShutdownChannelGroupException;
import java.nio.channels.SocketChannel;
import java.util.Set;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** The asynchronous view of a non-blocking server socket channel. */
final class AsyncServerSocket extends AsynchronousServerSocketChannel {
    private final AsyncGroup group;
    private final ServerSocketChannel channel;

    AsyncServerSocket(AsyncGroup group, ServerSocketChannel channel) throws IOException {
        super(group.provider());
        this.group = group;
        this.channel = channel;
        group.add(channel);
    }

    @Override
    public <A> void accept(A attachment, CompletionHandler<AsynchronousSocketChannel, ? super A> handler) {
        begin(accepting().reportingTo(handler, attachment));
    }

    @Override
    public Future<AsynchronousSocketChannel> accept() {
        Operation<AsynchronousSocketChannel> operation = accepting();
        begin(operation);
        return operation.future();
    }

    private Operation<AsynchronousSocketChannel> accepting() {
        return new Operation<>(group, OP_ACCEPT, operation -> {
            SocketChannel accepted = channel.accept();
            try {
                if (accepted != null) {
                    operation.succeed(new AsyncSocket(group, accepted));
                }
            } catch (ShutdownChannelGroupException e) {
                throw new IOException(e);
            }
        });
    }

    private void begin(Operation<?> operation) {
        synchronized (group) {
            if (isOpen() && !channel.socket().isBound()) {
                throw new NotYetBoundException();
            }
            if (group.isPending(channel, OP_ACCEPT)) {
                throw new AcceptPendingException();
            }
            group.begin(channel, operation);
        }
    }

    @Override
    public AsynchronousServerSocketChannel bind(@Nullable SocketAddress address, int backlog) throws IOException {
        channel.bind(address, backlog);
        return this;
    }

    @Override
    public <T> AsynchronousServerSocketChannel setOption(SocketOption<T> option, T value) throws IOException {
        channel.setOption(option, value);
        return this;
    }

    @Override
    public <T> T getOption(SocketOption<T> option) throws IOException {
        return channel.getOption(option);
    }

    @Override
    public Set<SocketOption<?>> supportedOptions() {
        return channel.supportedOptions();
    }

    @Override
    public @Nullable SocketAddress getLocalAddress() throws IOException {
        return channel.getLocalAddress();
    }

    @Override
    public boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void close() throws IOException {
        group.close(channel);
    }

    @Override
    public String toString() {
        return "Asynchronous" + channel;
    }
}
