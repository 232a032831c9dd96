package dev.lockstep.threads.net.guest;

import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.nio.channels.AlreadyConnectedException;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.CompletionHandler;
import java.nio.channels.ConnectionPendingException;
import java.nio.channels.NotYetConnectedException;
import java.nio.channels.ReadPendingException;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.channels.WritePendingException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The asynchronous view of a non-blocking socket channel. */
final class AsyncSocket extends AsynchronousSocketChannel {
    private final AsyncGroup group;
    private final SocketChannel channel;
    private @Nullable Operation<?> lastRead;
    private @Nullable Operation<?> lastWrite;
    private boolean isOutputShut;

    AsyncSocket(AsyncGroup group, SocketChannel channel) throws IOException {
        super(group.provider());
        this.group = group;
        this.channel = channel;
        group.add(channel);
    }

    @Override
    public <A> void connect(SocketAddress address, A attachment, CompletionHandler<Void, ? super A> handler) {
        begin(connecting(address).reportingTo(handler, attachment));
    }

    @Override
    public Future<Void> connect(SocketAddress address) {
        return futureOf(connecting(address));
    }

    @Override
    public <A> void read(
            ByteBuffer target,
            long timeout,
            TimeUnit unit,
            A attachment,
            CompletionHandler<Integer, ? super A> handler) {
        begin(reading(Math::toIntExact, target).within(timeout, unit).reportingTo(handler, attachment));
    }

    @Override
    public Future<Integer> read(ByteBuffer target) {
        return futureOf(reading(Math::toIntExact, target));
    }

    @Override
    public <A> void read(
            ByteBuffer[] targets,
            int offset,
            int length,
            long timeout,
            TimeUnit unit,
            A attachment,
            CompletionHandler<Long, ? super A> handler) {
        begin(reading(Long::valueOf, range(targets, offset, length))
                .within(timeout, unit)
                .reportingTo(handler, attachment));
    }

    @Override
    public <A> void write(
            ByteBuffer source,
            long timeout,
            TimeUnit unit,
            A attachment,
            CompletionHandler<Integer, ? super A> handler) {
        begin(writing(Math::toIntExact, source).within(timeout, unit).reportingTo(handler, attachment));
    }

    @Override
    public Future<Integer> write(ByteBuffer source) {
        return futureOf(writing(Math::toIntExact, source));
    }

    @Override
    public <A> void write(
            ByteBuffer[] sources,
            int offset,
            int length,
            long timeout,
            TimeUnit unit,
            A attachment,
            CompletionHandler<Long, ? super A> handler) {
        begin(writing(Long::valueOf, range(sources, offset, length))
                .within(timeout, unit)
                .reportingTo(handler, attachment));
    }

    private Operation<Void> connecting(SocketAddress address) {
        if (!(Objects.requireNonNull(address) instanceof InetSocketAddress target)) {
            throw new UnsupportedAddressTypeException();
        }
        if (target.isUnresolved()) {
            throw new UnresolvedAddressException();
        }
        return new Operation<>(group, OP_CONNECT, operation -> {
            if (channel.isConnectionPending() ? channel.finishConnect() : channel.connect(target)) {
                operation.succeed(null);
            }
        });
    }

    private <V> Operation<V> reading(LongFunction<V> boxed, ByteBuffer... targets) {
        if (Arrays.stream(targets).anyMatch(Buffer::isReadOnly)) {
            throw new IllegalArgumentException("Read-only buffer");
        }
        return new Operation<>(group, OP_READ, operation -> {
            long count = channel.read(targets);
            if (count != 0 || Arrays.stream(targets).noneMatch(Buffer::hasRemaining)) {
                operation.succeed(boxed.apply(count));
            }
        });
    }

    private <V> Operation<V> writing(LongFunction<V> boxed, ByteBuffer... sources) {
        return new Operation<>(group, OP_WRITE, operation -> {
            if (isOutputShut) {
                throw new ClosedChannelException();
            }
            long count = channel.write(sources);
            if (count != 0 || Arrays.stream(sources).noneMatch(Buffer::hasRemaining)) {
                operation.succeed(boxed.apply(count));
            }
        });
    }

    private <V> Future<V> futureOf(Operation<V> operation) {
        begin(operation);
        return operation.future();
    }

    private void begin(Operation<?> operation) {
        synchronized (group) {
            if (isOpen()) {
                switch (operation.kind()) {
                    case OP_READ -> lastRead = after(lastRead, operation);
                    case OP_WRITE -> lastWrite = after(lastWrite, operation);
                    default -> requireUnconnected();
                }
            }
            group.begin(channel, operation);
        }
    }

    /** Checks that a read or write may follow the previous one, and returns it. */
    private Operation<?> after(@Nullable Operation<?> previous, Operation<?> next) {
        boolean isRead = next.kind() == OP_READ;
        if (!channel.isConnected()) {
            throw new NotYetConnectedException();
        }
        if (previous != null && previous.isAbandoned()) {
            throw new IllegalStateException(
                    (isRead ? "Reading" : "Writing") + " not allowed due to timeout or cancellation");
        }
        if (group.isPending(channel, next.kind())) {
            throw isRead ? new ReadPendingException() : new WritePendingException();
        }
        return next;
    }

    private void requireUnconnected() {
        if (channel.isConnected()) {
            throw new AlreadyConnectedException();
        }
        if (channel.isConnectionPending()) {
            throw new ConnectionPendingException();
        }
    }

    private static ByteBuffer[] range(ByteBuffer[] buffers, int offset, int length) {
        Objects.checkFromIndexSize(offset, length, buffers.length);
        return Arrays.copyOfRange(buffers, offset, offset + length);
    }

    @Override
    public AsynchronousSocketChannel bind(@Nullable SocketAddress address) throws IOException {
        channel.bind(address);
        return this;
    }

    @Override
    public <T> AsynchronousSocketChannel setOption(SocketOption<T> option, T value) throws IOException {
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
    public AsynchronousSocketChannel shutdownInput() throws IOException {
        channel.shutdownInput();
        return this;
    }

    @Override
    public AsynchronousSocketChannel shutdownOutput() throws IOException {
        channel.shutdownOutput();
        isOutputShut = true;
        return this;
    }

    @Override
    public @Nullable SocketAddress getRemoteAddress() throws IOException {
        SocketAddress address = channel.getRemoteAddress();
        return channel.isConnected() ? address : null;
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
