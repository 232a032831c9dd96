package dev.lockstep.hosting;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that is confined to one node. Its asynchronous dependents run in the node's callbacks, its timeouts use the
 * node's clock, and blocking on it before it completes is an error.
 *
 * @param <T> the type of the result
 */
final class HostedFuture<T> extends CompletableFuture<T> {

    private final HostedExecutor executor;

    HostedFuture(HostedExecutor executor) {
        this.executor = executor;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new HostedFuture<>(executor);
    }

    @Override
    public Executor defaultExecutor() {
        return executor;
    }

    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
        return until(timeout, unit, () -> completeExceptionally(new TimeoutException()));
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
        return until(timeout, unit, () -> complete(value));
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        executor.requireDone(this);
        return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
        executor.requireDone(this);
        return super.get(timeout, unit);
    }

    @Override
    public T join() {
        executor.requireDone(this);
        return super.join();
    }

    private CompletableFuture<T> until(long timeout, TimeUnit unit, Runnable end) {
        if (!isDone()) {
            var timer = executor.schedule(end, timeout, unit);
            var _ = whenComplete((value, failure) -> timer.cancel(false));
        }
        return this;
    }
}
