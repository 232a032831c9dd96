package dev.lockstep.execution;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.lockstep.node.Internal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks in parallel and returns their results in submission order. Exceptions are rethrown in the same order, so
 * the caller sees the same sequence for any number of workers.
 *
 * <p>A single thread owns the executor: it submits tasks, takes results, closes the executor, and bounds memory by
 * limiting {@link #pending}. Tasks may call only {@link #worker} and {@link #reserve}.
 */
public final class OrderedExecutor<T> implements AutoCloseable {

    /**
     * The recommended number of pending tasks per worker, so that workers rarely idle while the owner waits for a slow
     * task.
     */
    public static final int WINDOW_PER_WORKER = 16;

    private static final long POLL_MILLIS = 100;

    private final String threadName;
    private final List<Thread> threads = new ArrayList<>();
    private int workers;

    /** Tasks that were submitted and not yet taken. Accessed only by the owner. */
    private final Deque<Job<T>> pending = new ArrayDeque<>();

    /** The suffix of {@link #pending} that no worker has claimed. Guarded by {@code this}. */
    private final Deque<Job<T>> unclaimed = new ArrayDeque<>();

    private boolean isClosed;

    /** Creates an executor that starts up to {@code workers} daemon threads on demand. */
    public OrderedExecutor(String threadName, int workers) {
        if (workers < 1) {
            throw new IllegalArgumentException("workers=" + workers + " must be at least 1");
        }
        this.threadName = threadName;
        this.workers = workers;
    }

    /** Queues a task. */
    public void submit(Callable<T> task) {
        submitAll(List.of(task));
    }

    /** Queues tasks atomically, so that the first can {@link #reserve} the others. */
    public synchronized void submitAll(List<Callable<T>> tasks) {
        if (isClosed) {
            throw new IllegalStateException("the executor is closed");
        }
        for (Callable<T> task : tasks) {
            Job<T> job = new Job<>(task);
            pending.addLast(job);
            unclaimed.addLast(job);
        }
        growTo(workers);
        notifyAll();
    }

    /** Raises the number of workers; a lower number has no effect. */
    public synchronized void growTo(int count) {
        workers = Math.max(workers, count);
        while (threads.size() < Math.min(workers, pending.size())) {
            Thread thread = new Worker(this::work, threadName, threads.size());
            threads.add(thread);
            thread.start();
        }
    }

    /** Returns the number of submitted tasks that were neither taken nor discarded. */
    public int pending() {
        return pending.size();
    }

    /**
     * Waits for the oldest pending task and returns its result, or rethrows its exception.
     *
     * @throws CancellationException if the caller is interrupted while waiting; its interrupt flag stays set
     */
    public T take() {
        try {
            return pending.removeFirst().get();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause != null) {
                Throwables.throwIfUnchecked(cause);
            }
            throw new IllegalStateException("a run failed", cause);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for a run");
        }
    }

    /**
     * Like {@link #take}, but stops waiting soon after the condition becomes true, even if the task never polls it.
     *
     * @throws CancellationException if it stops waiting; the task then remains pending
     */
    public T takeUnless(BooleanSupplier isCancelled) {
        Job<T> job = pending.getFirst();
        while (!job.isDone()) {
            try {
                job.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException stillRunning) {
                if (isCancelled.getAsBoolean()) {
                    throw new CancellationException("the run was stopped");
                }
            } catch (ExecutionException thrownByTake) {
                break;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                break;
            }
        }
        return take();
    }

    /** Runs one task on its own thread, and waits for it as {@link #takeUnless} does. */
    public static <T> T callUnless(BooleanSupplier isCancelled, Callable<T> task) {
        try (OrderedExecutor<T> executor = new OrderedExecutor<>("cancellable-worker", 1)) {
            executor.submit(task);
            return executor.takeUnless(isCancelled);
        }
    }

    /** Like {@link #take}, but continues to wait if interrupted. */
    public T takeUninterruptibly() {
        try {
            Uninterruptibles.getUninterruptibly(pending.getFirst());
        } catch (ExecutionException thrownByTake) {
            // the task has ended
        }
        return take();
    }

    /**
     * Returns whether the calling thread is a worker of any executor, and therefore shares the cores with other
     * workers.
     */
    public static boolean isWorker() {
        return Thread.currentThread() instanceof Worker;
    }

    /**
     * Drops up to {@code count} of the oldest pending tasks. Tasks that have not started never run, and the results of
     * the others are ignored.
     */
    public synchronized void discard(int count) {
        for (int i = 0; i < count && !pending.isEmpty(); i++) {
            pending.removeFirst().cancel(false);
        }
        while (unclaimed.size() > pending.size()) {
            unclaimed.removeFirst();
        }
    }

    /** Returns the zero-based index of the worker that is running the calling task. */
    public int worker() {
        return currentWorker().number;
    }

    /**
     * Makes the calling task's worker run the next unclaimed tasks as well, so that they can share a round trip to a cluster. To keep
     * the other workers busy, a batch is at most half of one worker's fair share.
     *
     * @param batchSize the desired size of the batch, including the calling task
     * @return the reserved tasks, in order
     */
    public synchronized List<Callable<T>> reserve(int batchSize) {
        List<Callable<T>> reserved = new ArrayList<>();
        for (int left = Math.min(batchSize, (unclaimed.size() + 1) / (2 * workers)) - 1; left > 0; left--) {
            Job<T> job = unclaimed.removeFirst();
            currentWorker().reserved.addLast(job);
            reserved.add(job.task);
        }
        return reserved;
    }

    /** Discards all pending tasks and waits for the running ones to end, without interrupting them. */
    public void closeAndWait() {
        shutDown();
        threads.forEach(Uninterruptibles::joinUninterruptibly);
    }

    /** Discards all pending tasks, interrupts the running ones, and waits for them to end. */
    @Internal
    public void interruptAndWait() {
        close();
        closeAndWait();
    }

    /** Discards all pending tasks and interrupts the running ones, without waiting for them. */
    @Override
    public void close() {
        shutDown();
        threads.forEach(Thread::interrupt);
    }

    private synchronized void shutDown() {
        isClosed = true;
        discard(pending.size());
        notifyAll();
    }

    private void work() {
        for (Runnable job = claim(); job != null; job = claim()) {
            job.run();
        }
    }

    private synchronized @Nullable Runnable claim() {
        Deque<Runnable> reserved = currentWorker().reserved;
        while (!isClosed && reserved.isEmpty() && unclaimed.isEmpty()) {
            try {
                wait();
            } catch (InterruptedException e) {
                // only closing ends a worker: the owner may still wait for later tasks
            }
        }
        // an interrupt flag left by one task must not affect the next
        Thread.interrupted();
        return isClosed ? null : reserved.isEmpty() ? unclaimed.removeFirst() : reserved.removeFirst();
    }

    private static Worker currentWorker() {
        return (Worker) Thread.currentThread();
    }

    private static final class Job<T> extends FutureTask<T> {
        private final Callable<T> task;

        Job(Callable<T> task) {
            super(task);
            this.task = task;
        }
    }

    private static final class Worker extends CountingThread {
        private final int number;
        private final Deque<Runnable> reserved = new ArrayDeque<>();

        Worker(Runnable loop, String name, int number) {
            super(loop, name);
            this.number = number;
            setDaemon(true);
        }
    }
}
