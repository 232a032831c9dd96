package dev.lockstep.hosting;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.RunnableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the tasks of one guest, each in a callback of its node. A task for now is a message of the node to itself, so tasks and
 * messages are served in the order in which they came, and what a task sends leaves before the next one begins. Tasks for later
 * wait in a heap, and one timer is set to the first of them.
 */
final class HostedExecutor extends AbstractExecutorService implements ScheduledExecutorService {

    private final Turn turn;
    private final TaskTurns turns;
    /** Tasks that run before this callback is over. */
    private final Queue<HostedTask<?>> ready = new ArrayDeque<>();

    private final PriorityQueue<HostedTask<?>> later = new PriorityQueue<>();
    private Consumer<? super Throwable> failures = HostedExecutor::rethrow;
    private long numbers;
    private long timerNanos = Long.MAX_VALUE;
    /** Cancelled tasks stay where they are until there are so many tasks. */
    private int sweepAt = 64;

    private boolean shutDown;

    HostedExecutor(Turn turn, TaskTurns turns) {
        this.turn = turn;
        this.turns = turns;
    }

    /** Tasks that throw are told to this one from now on. */
    void onFailure(Consumer<? super Throwable> newFailures) {
        failures = newFailures;
    }

    long nanoTime() {
        return turn.context("the executor").monotonicNanos();
    }

    /** Runs a task that is due, and tells if it failed. */
    void run(HostedTask<?> task) {
        task.run();
        Throwable failure = task.failure();
        if (failure != null) {
            failures.accept(failure);
        }
    }

    /** Runs the tasks that belong to this callback. */
    void runReady() {
        for (HostedTask<?> task = ready.poll(); task != null; task = ready.poll()) {
            run(task);
        }
    }

    /** The timer has expired: runs the task that is due, if one is. */
    void expire() {
        timerNanos = Long.MAX_VALUE;
        HostedTask<?> first = first();
        try {
            if (first != null && first.dueNanos() <= nanoTime()) {
                later.remove();
                run(first);
            }
        } finally {
            setTimer();
        }
    }

    /** A task waits for its next time. */
    void again(HostedTask<?> task) {
        if (!shutDown) {
            later.add(task);
            setTimer();
        }
    }

    /** A task will not run. If the timer is set for it, that is of no use any more. */
    void cancelled(HostedTask<?> task) {
        if (task.dueNanos() == timerNanos) {
            timerNanos = Long.MAX_VALUE;
            if (first() == null) {
                turn.context("the executor").cancelTimer(HostingTimer.TASK);
            } else {
                setTimer();
            }
        }
    }

    /** Whoever waits for a task within a callback waits for ever, as only another callback can run it. */
    void requireDone(Future<?> future) {
        if (!future.isDone()) {
            throw new IllegalStateException("waiting for " + future
                    + " would deadlock, because a node is single-threaded. Use its completion instead,"
                    + " for example with thenAccept");
        }
    }

    @Override
    public void execute(Runnable command) {
        HostedTask<?> task = command instanceof HostedTask<?> made ? made : task(Executors.callable(command), command);
        requireOpen(task);
        var context = turn.context("the executor");
        if (turns == TaskTurns.TOGETHER) {
            ready.add(task);
        } else {
            context.send(context.id(), task);
        }
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Callable<T> body) {
        return task(body, body);
    }

    @Override
    protected <T> RunnableFuture<T> newTaskFor(Runnable body, @Nullable T value) {
        return task(Executors.callable(body, value), body);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
        return putOff(Executors.callable(command), command, unit.toNanos(delay), 0);
    }

    @Override
    public <V> ScheduledFuture<V> schedule(Callable<V> body, long delay, TimeUnit unit) {
        return putOff(body, body, unit.toNanos(delay), 0);
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable command, long initialDelay, long period, TimeUnit unit) {
        return repeat(command, unit.toNanos(initialDelay), period, unit.toNanos(period));
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable command, long initialDelay, long delay, TimeUnit unit) {
        return repeat(command, unit.toNanos(initialDelay), delay, -unit.toNanos(delay));
    }

    /** Takes no further tasks. As with the executors of the JDK, those that were put off still run, and repeated ones end. */
    @Override
    public void shutdown() {
        shutDown = true;
        later.removeIf(HostedTask::isPeriodic);
    }

    @Override
    public List<Runnable> shutdownNow() {
        shutDown = true;
        List<Runnable> waiting = new ArrayList<>();
        for (HostedTask<?> task = later.poll(); task != null; task = later.poll()) {
            if (!task.isCancelled()) {
                waiting.add(task);
            }
        }
        return waiting;
    }

    @Override
    public boolean isShutdown() {
        return shutDown;
    }

    @Override
    public boolean isTerminated() {
        return shutDown && first() == null;
    }

    /** Says how it is: no time passes within a callback. */
    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return isTerminated();
    }

    private ScheduledFuture<?> repeat(Runnable command, long delayNanos, long period, long periodNanos) {
        if (period <= 0) {
            throw new IllegalArgumentException("period=" + period + " must be above 0");
        }
        return putOff(Executors.callable(command), command, delayNanos, periodNanos);
    }

    private <V> ScheduledFuture<V> putOff(Callable<V> body, Object named, long delayNanos, long periodNanos) {
        long now = nanoTime();
        long due = now + Math.min(Math.max(0, delayNanos), Long.MAX_VALUE - now);
        HostedTask<V> task = new HostedTask<>(this, body, kind(named), numbers++, due, periodNanos);
        requireOpen(task);
        if (later.size() >= sweepAt) {
            later.removeIf(Future::isCancelled);
            sweepAt = Math.max(64, 2 * later.size());
        }
        later.add(task);
        setTimer();
        return task;
    }

    private <V> HostedTask<V> task(Callable<V> body, Object named) {
        return new HostedTask<>(this, body, kind(named), numbers++, nanoTime(), 0);
    }

    private void requireOpen(HostedTask<?> task) {
        if (shutDown) {
            throw new RejectedExecutionException("the executor was shut down and rejects " + task);
        }
    }

    /** The first task that still is to run, or null. */
    private @Nullable HostedTask<?> first() {
        HostedTask<?> first = later.peek();
        while (first != null && first.isCancelled()) {
            later.remove();
            first = later.peek();
        }
        return first;
    }

    private void setTimer() {
        HostedTask<?> first = first();
        if (first != null && first.dueNanos() < timerNanos) {
            timerNanos = first.dueNanos();
            turn.context("the executor").setTimer(HostingTimer.TASK, Math.max(0, timerNanos - nanoTime()));
        }
    }

    /** The class of a task, by a name that is the same in every run: those of lambdas end in a number. */
    private static String kind(Object body) {
        String name = body.getClass().getName();
        int lambda = name.indexOf("$$Lambda");
        String stable = lambda < 0 ? name : name.substring(0, lambda);
        return stable.startsWith("java.") ? "task" : stable.substring(stable.lastIndexOf('.') + 1);
    }

    private static void rethrow(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        } else if (failure instanceof RuntimeException exception) {
            throw exception;
        }
        throw new IllegalStateException("a task failed: " + failure, failure);
    }
}
