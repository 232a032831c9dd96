package dev.lockstep.realtime;

import dev.lockstep.host.Observer;
import dev.lockstep.realtime.EventRecord.Chunk;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the chunks of an event record to an observer on a separate thread. The queue is unbounded, because waiting for a slow
 * observer would delay the workload and distort the latencies that the run measures.
 */
final class RecordReader {

    private static final long POLL_NANOS = 1_000_000;

    private final Observer observer;
    private final Thread thread = new Thread(this::read, NodeThreads.PREFIX + "checks");
    private final BlockingQueue<Chunk> queue = new LinkedBlockingQueue<>();
    private final Chunk end = new Chunk();
    private Runnable onStart = () -> {};
    private volatile @Nullable Throwable failure;
    private final AtomicLong undelivered = new AtomicLong();

    RecordReader(Observer observer) {
        this.observer = observer;
    }

    /** Starts the thread, which first runs the given task. */
    void start(Runnable first) {
        onStart = first;
        thread.start();
    }

    Thread thread() {
        return thread;
    }

    /** Queues a chunk for delivery. The caller must not modify it afterwards. */
    void submit(Chunk chunk) {
        undelivered.incrementAndGet();
        queue.add(chunk);
    }

    /** Waits until the observer has seen all submitted events, so that its state may be read until more are submitted. */
    void awaitIdle(BooleanSupplier isCancelled) {
        while (undelivered.get() > 0 && thread.isAlive() && !isCancelled.getAsBoolean()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /**
     * Waits until all submitted events are delivered and the thread has ended, even if the caller is interrupted.
     *
     * @throws IllegalStateException if the observer threw an exception, and so missed events
     */
    void finish() {
        queue.add(end);
        boolean isInterrupted = false;
        while (thread.isAlive()) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        if (failure != null) {
            throw new IllegalStateException("the observer of the event record failed", failure);
        }
    }

    @SuppressWarnings("ReferenceEquality") // the end marker is identified by reference
    private void read() {
        onStart.run();
        try {
            for (Chunk chunk = queue.take(); chunk != end; chunk = queue.take()) {
                chunk.replay(observer);
                undelivered.decrementAndGet();
            }
        } catch (Throwable thrown) {
            failure = thrown;
        }
    }
}
