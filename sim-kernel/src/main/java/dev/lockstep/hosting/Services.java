package dev.lockstep.hosting;

import dev.lockstep.node.ContentHash;
import dev.lockstep.node.CpuWork;
import dev.lockstep.node.Message;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.random.Mix;
import java.time.Clock;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * A guest's deterministic replacements for threads, the system clock, randomness, sockets and files.
 *
 * <p>The guest may retain these services for its lifetime, but may use them only within the node's callbacks: in the
 * guest's factory, in its message handler and in its tasks. Using them at any other time, or from another thread,
 * throws an {@link IllegalStateException}.
 */
public final class Services {

    /** The time of day at the start of a run. */
    public static final Instant BEGINNING = Instant.parse("2020-01-01T00:00:00Z");

    private final CallbackScope scope;
    private final HostedExecutor executor;
    private final Clock clock;
    private final Disk disk;
    private final int id;
    private final long randomSeed;

    Services(CallbackScope scope, HostedExecutor executor, Disk disk) {
        this.scope = scope;
        this.executor = executor;
        this.disk = disk;
        clock = new HostedClock(scope);
        id = scope.context("the node").id();
        randomSeed = scope.context("the node").draw(HostingPurpose.GENERATORS);
    }

    /** Returns the id of the node. */
    public int id() {
        return id;
    }

    /**
     * Returns an executor for immediate, delayed and periodic tasks. By default each task runs in its own callback, so
     * its messages are sent before the next task starts. The executor has no thread of its own, so the guest cannot
     * block on a task.
     */
    public ScheduledExecutorService executor() {
        return executor;
    }

    /**
     * Sets the handler for exceptions that tasks throw. Without a handler, an exception propagates out of the node and
     * ends the run or the node's process. The task's future fails in either case.
     */
    public void onFailedTask(Consumer<? super Throwable> listener) {
        executor.onFailure(listener);
    }

    /** Returns a new future whose asynchronous dependents run on this node and whose timeouts use the node's clock. */
    public <T> CompletableFuture<T> future() {
        return new HostedFuture<>(executor);
    }

    /** Returns a {@link #future} that completes with the result of the given stage, in a separate task. */
    public <T> CompletableFuture<T> follow(CompletionStage<T> other) {
        CompletableFuture<T> follower = future();
        var _ = other.whenCompleteAsync(
                (value, failure) -> {
                    if (failure == null) {
                        follower.complete(value);
                    } else {
                        follower.completeExceptionally(failure);
                    }
                },
                executor);
        return follower;
    }

    /**
     * Returns the node's time-of-day clock. It may be skewed and can go backwards. A run starts at {@link #BEGINNING}.
     */
    public Clock clock() {
        return clock;
    }

    /** Returns the reading of the node's monotonic clock. Use it instead of {@link System#nanoTime()}. */
    public long nanoTime() {
        return scope.context("the clock").monotonicNanos();
    }

    /**
     * Returns a new random generator whose sequence is a function of the run's seed, the node, its incarnation and the
     * purpose.
     *
     * @param purpose the name of the stream; generators for different purposes are independent
     */
    public Random random(String purpose) {
        return new HostedRandom(Mix.mix(randomSeed, ContentHash.hash(purpose)));
    }

    /** Returns the node's durable storage. */
    public Disk disk() {
        return disk;
    }

    /**
     * Sends a message after the current callback has returned. A message to this node itself is delivered after the callback.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public void send(int to, Message message) {
        scope.context("the network").send(to, message);
    }

    /** Charges modeled CPU time; see {@link dev.lockstep.node.NodeContext#charge}. */
    public void charge(CpuWork work, int times) {
        scope.context("the processor").charge(work, times);
    }

    /** Publishes an event to the observers of the run immediately. */
    public void emit(ProtocolEvent event) {
        scope.context("the observers").emit(event);
    }

    /** Makes a "sometimes" assertion; see {@link dev.lockstep.node.NodeContext#sometimes}. */
    public void sometimes(boolean condition, String name) {
        scope.context("the observers").sometimes(condition, name);
    }

    /**
     * Publishes an event once all writes so far are durable. If the node crashes first, the event is dropped, so
     * observers never see a state change that the crash undoes.
     */
    public void emitWhenDurable(ProtocolEvent event) {
        disk.emitWhenDurable(event);
    }
}
