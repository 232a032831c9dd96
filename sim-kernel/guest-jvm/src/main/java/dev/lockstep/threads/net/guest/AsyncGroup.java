package dev.lockstep.threads.net.guest;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.InterruptedByTimeoutException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.Selector;
import java.nio.channels.ShutdownChannelGroupException;
import java.nio.channels.spi.AsynchronousChannelProvider;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** A group whose own thread waits for its channels, and whose pool runs the handlers. Its monitor guards all its channels. */
final class AsyncGroup extends AsynchronousChannelGroup {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final ExecutorService pool;
    private final Selector selector = Selector.open();
    private final Thread poller = daemon(this::poll);

    /** The open channels, each with its pending operations. */
    private final Map<SelectableChannel, List<Operation<?>>> channels = new LinkedHashMap<>();

    private boolean isShutdown;

    private AsyncGroup(AsynchronousChannelProvider provider, ExecutorService pool) throws IOException {
        super(provider);
        this.pool = pool;
    }

    static AsyncGroup start(AsynchronousChannelProvider provider, ExecutorService pool) throws IOException {
        AsyncGroup group = new AsyncGroup(provider, pool);
        group.poller.start();
        return group;
    }

    static Thread daemon(Runnable task) {
        Thread thread = new Thread(task);
        thread.setDaemon(true);
        return thread;
    }

    synchronized void add(SelectableChannel channel) throws IOException {
        if (isShutdown) {
            channel.close();
            throw new ShutdownChannelGroupException();
        }
        channel.configureBlocking(false).register(selector, 0);
        channels.put(channel, new ArrayList<>());
    }

    synchronized void close(SelectableChannel channel) throws IOException {
        List<Operation<?>> pending = channels.remove(channel);
        if (pending != null) {
            channel.close();
            pending.forEach(operation -> operation.fail(new AsynchronousCloseException()));
            selector.wakeup();
            terminateIfDone();
        }
    }

    synchronized boolean isPending(SelectableChannel channel, int kind) {
        return channels.getOrDefault(channel, List.of()).stream().anyMatch(operation -> operation.isPending(kind));
    }

    /** Completes an operation now if it can, and otherwise when its channel is ready. */
    synchronized void begin(SelectableChannel channel, Operation<?> operation) {
        List<Operation<?>> pending = channels.get(channel);
        if (pending == null) {
            operation.fail(new ClosedChannelException());
            return;
        }
        pending.add(operation);
        advance(channel);
        if (!pending.isEmpty()) {
            selector.wakeup();
        }
    }

    /** Runs a handler in the pool. As in the JDK, the handler is lost if the pool refuses it. */
    void dispatch(Runnable handler) {
        try {
            pool.execute(handler);
        } catch (RejectedExecutionException refused) {
            if (!Thread.currentThread().equals(poller)) {
                throw new ShutdownChannelGroupException();
            }
        }
    }

    @Override
    public synchronized boolean isShutdown() {
        return isShutdown;
    }

    @Override
    public boolean isTerminated() {
        return pool.isTerminated();
    }

    @Override
    public synchronized void shutdown() {
        isShutdown = true;
        terminateIfDone();
    }

    @Override
    public synchronized void shutdownNow() throws IOException {
        shutdown();
        for (SelectableChannel channel : List.copyOf(channels.keySet())) {
            close(channel);
        }
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
        return pool.awaitTermination(timeout, unit);
    }

    private void terminateIfDone() {
        if (isShutdown && channels.isEmpty()) {
            pool.shutdown();
            selector.wakeup();
        }
    }

    private void poll() {
        try (selector) {
            for (long millis = advanceAll(); millis >= 0; millis = advanceAll()) {
                selector.select(millis);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the time until the next timeout: 0 if there is none, and -1 if the group has ended. */
    private synchronized long advanceAll() {
        selector.selectedKeys().forEach(key -> advance(key.channel()));
        selector.selectedKeys().clear();
        long nanos = Long.MAX_VALUE;
        for (List<Operation<?>> pending : channels.values()) {
            for (Operation<?> operation : pending) {
                long left = operation.nanosLeft();
                if (left <= 0) {
                    operation.abandon(new InterruptedByTimeoutException());
                } else {
                    nanos = Math.min(nanos, left);
                }
            }
        }
        if (isShutdown && channels.isEmpty()) {
            return -1;
        }
        return nanos == Long.MAX_VALUE ? 0 : (nanos - 1) / NANOS_PER_MILLI + 1;
    }

    private void advance(SelectableChannel channel) {
        List<Operation<?>> pending = channels.get(channel);
        if (pending == null) {
            return;
        }
        pending.removeIf(Operation::attempt);
        if (channel.isOpen()) {
            channel.keyFor(selector)
                    .interestOps(pending.stream().mapToInt(Operation::kind).reduce(0, (a, b) -> a | b));
        } else {
            // a failed connect closes its channel
            channels.remove(channel);
            terminateIfDone();
        }
    }
}
