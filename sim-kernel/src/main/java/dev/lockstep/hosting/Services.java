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
 * What a node gives its guest in place of threads, the clock of the machine, chance, sockets and files. All of it may be kept as
 * long as the guest lives, and be used at any depth, but only in callbacks of the node: while the factory of the guest runs, when
 * a message is received, and in tasks. At another time, and from another thread, each of them throws an
 * {@link IllegalStateException}.
 */
public final class Services {

    /** The time of day at which a run begins. */
    public static final Instant BEGINNING = Instant.parse("2020-01-01T00:00:00Z");

    private final Turn turn;
    private final HostedExecutor executor;
    private final Clock clock;
    private final Disk disk;
    private final int id;
    private final long generators;

    Services(Turn turn, HostedExecutor executor, Disk disk) {
        this.turn = turn;
        this.executor = executor;
        this.disk = disk;
        clock = new HostedClock(turn);
        id = turn.context("the node").id();
        generators = turn.context("the node").draw(HostingPurpose.GENERATORS);
    }

    /** The id of the node. */
    public int id() {
        return id;
    }

    /**
     * Runs tasks now, later and again and again, each in a callback of its own: what a task sends leaves before the next one
     * begins. No thread is behind it, so nothing can wait for a task to end.
     */
    public ScheduledExecutorService executor() {
        return executor;
    }

    /**
     * Tells tasks that throw to this one from now on. Without it the exception comes out of the node, and ends the run or the
     * process of the node. What a task was submitted for learns of it in either case.
     */
    public void onFailedTask(Consumer<? super Throwable> listener) {
        executor.onFailure(listener);
    }

    /** A new future whose dependents run on this node, and whose timeouts are in the node's time. */
    public <T> CompletableFuture<T> future() {
        return new HostedFuture<>(executor);
    }

    /** A future that ends as another one does, in a callback of its own. */
    public <T> CompletableFuture<T> follow(CompletionStage<T> other) {
        CompletableFuture<T> follower = future();
        var unused = other.whenCompleteAsync(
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

    /** The node's time of day. It may be off, and go back. A run begins at {@link #BEGINNING}. */
    public Clock clock() {
        return clock;
    }

    /** The node's monotonic clock, in place of {@link System#nanoTime()}. */
    public long nanoTime() {
        return turn.context("the clock").monotonicNanos();
    }

    /**
     * A new generator. Its draws follow from the seed of the run, the node, how often that has started, and the name.
     *
     * @param purpose what is drawn: generators for different purposes have nothing in common
     */
    public Random random(String purpose) {
        return new HostedRandom(Mix.mix(generators, ContentHash.hash(purpose)));
    }

    /** What survives a crash of the node. */
    public Disk disk() {
        return disk;
    }

    /**
     * Sends a message. It leaves when this callback ends; to the node itself, it comes after it.
     *
     * @throws IllegalArgumentException if there is no such node
     */
    public void send(int to, Message message) {
        turn.context("the network").send(to, message);
    }

    /** Spends CPU time, as {@link dev.lockstep.node.NodeContext#charge}. */
    public void charge(CpuWork work, int times) {
        turn.context("the processor").charge(work, times);
    }

    /** Tells observers what happened, at once. */
    public void emit(ProtocolEvent event) {
        turn.context("the observers").emit(event);
    }

    /** A "sometimes" assertion, as in {@link dev.lockstep.node.NodeContext#sometimes}. */
    public void sometimes(boolean condition, String name) {
        turn.context("the observers").sometimes(condition, name);
    }

    /**
     * Tells observers what happened as soon as all that was written until now is durable. If the node crashes before, nobody
     * learns of it, so nobody is told what the crash undoes.
     */
    public void emitWhenDurable(ProtocolEvent event) {
        disk.emitWhenDurable(event);
    }
}
