package dev.lockstep.threads.net.guest;

import java.io.IOException;
import java.nio.channels.CompletionHandler;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An accept, connect, read or write. It reports its result to a future and, if it has one, to a handler. */
final class Operation<V> {
    private final AsyncGroup group;
    private final int kind;
    private final Step<V> step;
    private final CompletableFuture<V> result = new CompletableFuture<>();
    private @Nullable BiConsumer<@Nullable V, @Nullable Throwable> handler;
    private long timeoutNanos = Long.MAX_VALUE;
    private long startNanos;
    private boolean isAbandoned;

    /** Tries an operation without blocking, and calls {@link #succeed} if it is complete. */
    interface Step<V> {
        void attempt(Operation<V> operation) throws IOException;
    }

    /** Creates an operation, whose kind is one of {@link java.nio.channels.SelectionKey}'s. */
    Operation(AsyncGroup group, int kind, Step<V> step) {
        this.group = group;
        this.kind = kind;
        this.step = step;
    }

    <A> Operation<V> reportingTo(CompletionHandler<V, ? super A> target, A attachment) {
        Objects.requireNonNull(target, "'handler' is null");
        handler = (value, failure) -> {
            if (failure == null) {
                target.completed(value, attachment);
            } else {
                target.failed(failure, attachment);
            }
        };
        return this;
    }

    /** Sets a timeout, if it is positive. */
    Operation<V> within(long timeout, TimeUnit unit) {
        if (timeout > 0) {
            timeoutNanos = unit.toNanos(timeout);
            startNanos = System.nanoTime();
        }
        return this;
    }

    Future<V> future() {
        return result;
    }

    int kind() {
        return kind;
    }

    boolean isPending(int wanted) {
        return kind == wanted && !result.isDone();
    }

    /** Returns whether the operation has timed out or was cancelled, after which its channel refuses others of its kind. */
    boolean isAbandoned() {
        return isAbandoned || result.isCancelled();
    }

    long nanosLeft() {
        return timeoutNanos == Long.MAX_VALUE || result.isDone()
                ? Long.MAX_VALUE
                : timeoutNanos - (System.nanoTime() - startNanos);
    }

    /** Returns whether the operation has ended. */
    boolean attempt() {
        try {
            if (!result.isDone()) {
                step.attempt(this);
            }
        } catch (IOException e) {
            fail(e);
        }
        return result.isDone();
    }

    void succeed(@Nullable V value) {
        if (result.complete(value)) {
            report(value, null);
        }
    }

    void fail(IOException failure) {
        if (result.completeExceptionally(failure)) {
            report(null, failure);
        }
    }

    void abandon(IOException failure) {
        isAbandoned = true;
        fail(failure);
    }

    private void report(@Nullable V value, @Nullable Throwable failure) {
        BiConsumer<@Nullable V, @Nullable Throwable> target = handler;
        if (target != null) {
            group.dispatch(() -> target.accept(value, failure));
        }
    }
}
