package dev.lockstep.threads;

import dev.lockstep.hosting.LogLine;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.FileListener;
import dev.lockstep.node.ForwardingStorage;
import dev.lockstep.node.Message;
import dev.lockstep.node.NodeContext;
import dev.lockstep.node.ProcessExit;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.node.Storage;
import dev.lockstep.node.Timer;
import dev.lockstep.threads.files.ClassPathFiles;
import dev.lockstep.threads.files.FileHost;
import dev.lockstep.threads.files.NodeFiles;
import dev.lockstep.threads.files.PageCache;
import dev.lockstep.threads.jdk.Logging;
import dev.lockstep.threads.scheduler.DirectBuffers;
import dev.lockstep.threads.scheduler.GuestThread;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Scheduler;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Connects a guest's threads to their node. Messages, events and writes are queued, and the host thread applies them in
 * order once all guest threads are blocked.
 */
final class NodePort implements GuestServices, FileHost {
    private final int id;
    private final Boundary toHost;
    private final List<Consumer<NodeContext>> effects = new ArrayList<>();
    private final Queue<Waiter> waiters = new ArrayDeque<>();
    /** Null without a page cache, when every sync makes all earlier writes durable. */
    private final @Nullable DurableEvents durableEvents;

    private final Storage hostStorage;
    private final @Nullable FileListener listener;
    private @Nullable Storage storage;
    private @Nullable NodeContext callback;
    private boolean isExiting;
    private long writes;
    private long durableWrites;

    /** The completion of a sync that covers the first {@code writes} writes. */
    record Synced(long writes) implements Message {
        @Override
        public int sizeBytes() {
            return 0;
        }
    }

    private record Waiter(long writes, Runnable action) {}

    NodePort(NodeContext context, GuestProgram program, Timer writeback) {
        id = context.id();
        listener = context.hostServices().fileListener();
        hostStorage = ForwardingStorage.ofHost(context.storage());
        toHost = Boundary.toHost(program.hostLoader());
        // an earlier incarnation may have left writes that are not durable
        writes = context.storage().endPosition() > 0
                        || !context.storage().cells().isEmpty()
                ? 1
                : 0;
        PageCache cache = PageCache.of(context.storage());
        durableEvents = cache == null ? null : new DurableEvents(writeback);
        if (cache != null) {
            cache.setDurableNewFiles(program.hasDurableNewFiles());
        }
        String loss = cache == null ? null : cache.takeLoss();
        if (loss != null) {
            report(new LogLine(LogLine.Level.INFO, "disk", "kernel", loss));
        }
    }

    void beginCallback(NodeContext context) {
        callback = context;
        storage = context.storage();
        if (durableEvents != null) {
            durableEvents.emitDurable(context);
        }
    }

    void endCallback(NodeContext context) {
        try {
            effects.forEach(effect -> effect.accept(context));
        } finally {
            effects.clear();
        }
    }

    /** Applies the writes of an action at once, because the process is ending and has no further callback. */
    void writeAtExit(Runnable action) {
        isExiting = true;
        action.run();
        isExiting = false;
    }

    boolean toleratesExit() {
        return Objects.requireNonNull(callback).hostServices().toleratesExit();
    }

    void synced(Synced completion) {
        durableWrites = Math.max(durableWrites, completion.writes);
        while (!waiters.isEmpty() && waiters.element().writes <= durableWrites) {
            waiters.remove().action.run();
        }
    }

    /** Reports an event that has already been copied to the host's classes. */
    void report(ProtocolEvent event) {
        effects.add(context -> context.emit(event));
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public void send(int to, Message message) {
        Message copy = toHost.copy(message, Message.class);
        effects.add(context -> context.send(to, copy));
    }

    @Override
    public void emit(ProtocolEvent event) {
        Incarnation.current().emit(toHost.copy(event, ProtocolEvent.class));
    }

    @Override
    public void emitWhenDurable(ProtocolEvent event) {
        ProtocolEvent copy = toHost.copy(event, ProtocolEvent.class);
        Incarnation.current().service(NodeFiles.class).mappings().collect();
        DurableEvents events = durableEvents;
        if (events != null) {
            effects.add(context -> events.add(context, copy));
        } else if (durableWrites == writes) {
            report(copy);
        } else {
            waiters.add(new Waiter(writes, () -> report(copy)));
        }
    }

    @Override
    public void charge(CpuWork work, int times) {
        effects.add(context -> context.charge(work, times));
    }

    @Override
    public void sometimes(boolean condition, String name) {
        effects.add(context -> context.sometimes(condition, name));
    }

    @Override
    public void abort(Throwable cause) {
        throw Incarnation.current().fail(new ProcessExit(cause));
    }

    @Override
    public void onLoggedException(Consumer<Throwable> listener) {
        Logging.addExceptionListener(listener);
    }

    @Override
    public void write(Consumer<Storage> write) {
        writes++;
        if (isExiting) {
            write.accept(hostStorage);
        } else {
            effects.add(context -> write.accept(context.storage()));
        }
    }

    @Override
    public void sync(long inode) {
        // count the sync as a write, so that it incurs latency even if everything is already durable
        long needed = ++writes;
        effects.add(context -> {
            if (durableEvents != null) {
                Objects.requireNonNull(PageCache.of(context.storage())).restrictNextSync(inode);
            }
            context.storage().sync(new Synced(needed));
        });
        Scheduler scheduler = Incarnation.current().scheduler();
        GuestThread thread = scheduler.running();
        waiters.add(new Waiter(needed, () -> scheduler.wake(thread)));
        while (durableWrites < needed) {
            scheduler.block();
        }
    }

    @Override
    public boolean isFailing() {
        return Objects.requireNonNull(storage).isFailing();
    }

    @Override
    public boolean isFull() {
        return Objects.requireNonNull(storage).isFull();
    }

    @Override
    public boolean isInterrupted() {
        return Incarnation.current().scheduler().running().isInterrupted();
    }

    @Override
    public long currentTimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(Incarnation.current().epochNanos());
    }

    @Override
    public @Nullable ClassPathFiles classPath() {
        return ClassPathFiles.current();
    }

    @Override
    public @Nullable FileListener listener() {
        return listener;
    }

    @Override
    public long listingSalt() {
        return Incarnation.current().hashSalt();
    }

    @Override
    public ByteBuffer allocateDirect(int capacity) {
        return DirectBuffers.allocateDirect(capacity);
    }
}
