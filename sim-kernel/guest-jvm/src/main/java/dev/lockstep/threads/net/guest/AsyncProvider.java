package dev.lockstep.threads.net.guest;

import dev.lockstep.threads.substitution.ReplacesInternal;
import java.io.IOException;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.IllegalChannelGroupException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/** The incarnation's provider of asynchronous channels. */
public final class AsyncProvider extends AsynchronousChannelProvider {
    private static final AsyncProvider INSTANCE = new AsyncProvider();

    private @Nullable AsyncGroup defaultGroup;

    private AsyncProvider() {}

    @ReplacesInternal("simulated/java/nio/channels/spi/AsynchronousChannelProvider")
    public static AsynchronousChannelProvider provider() {
        return INSTANCE;
    }

    @Override
    public AsynchronousChannelGroup openAsynchronousChannelGroup(int threads, ThreadFactory factory)
            throws IOException {
        return AsyncGroup.start(this, Executors.newFixedThreadPool(threads, factory));
    }

    @Override
    public AsynchronousChannelGroup openAsynchronousChannelGroup(ExecutorService pool, int initialSize)
            throws IOException {
        return AsyncGroup.start(this, Objects.requireNonNull(pool));
    }

    @Override
    public AsynchronousServerSocketChannel openAsynchronousServerSocketChannel(@Nullable AsynchronousChannelGroup group)
            throws IOException {
        return new AsyncServerSocket(orDefault(group), ServerSocketChannel.open());
    }

    @Override
    public AsynchronousSocketChannel openAsynchronousSocketChannel(@Nullable AsynchronousChannelGroup group)
            throws IOException {
        return new AsyncSocket(orDefault(group), SocketChannel.open());
    }

    private synchronized AsyncGroup orDefault(@Nullable AsynchronousChannelGroup group) throws IOException {
        if (group instanceof AsyncGroup own) {
            return own;
        }
        if (group != null) {
            throw new IllegalChannelGroupException();
        }
        if (defaultGroup == null) {
            defaultGroup = AsyncGroup.start(this, Executors.newCachedThreadPool(AsyncGroup::daemon));
        }
        return defaultGroup;
    }
}
