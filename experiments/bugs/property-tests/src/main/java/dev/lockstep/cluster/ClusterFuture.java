package dev.lockstep.cluster;

import dev.lockstep.protocol.Outcome;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of an operation or administrative action that completes in virtual time. Waiting for it runs the cluster.
 *
 * @param <T> the type of the result
 */
public final class ClusterFuture<T extends @Nullable Object> {

    private final TestCluster cluster;
    private final Requests.Request request;
    private final Function<Outcome, T> result;

    ClusterFuture(TestCluster cluster, Requests.Request request, Function<Outcome, T> result) {
        this.cluster = cluster;
        this.request = request;
        this.result = result;
    }

    /** Returns whether the request has succeeded or failed. Does not advance time. */
    public boolean isDone() {
        return request.isDone();
    }

    /** Runs the cluster until the request completes or the limit elapses, and returns whether the request succeeded. */
    public boolean succeedsWithin(Duration limit) {
        return cluster.advance(this::isDone, limit) && request.outcome != null;
    }

    /**
     * Runs the cluster until the request completes, and returns its result.
     *
     * @throws AssertionError if the request fails, or exceeds the cluster's
     *     {@linkplain TestCluster#timeLimit time limit}
     */
    public T await() {
        cluster.await(request + " did not complete", this::isDone);
        Outcome outcome = request.outcome;
        if (outcome == null) {
            throw cluster.error(request + " " + request.failure);
        }
        return result.apply(outcome);
    }

    <R extends @Nullable Object> ClusterFuture<R> map(Function<T, R> mapper) {
        return new ClusterFuture<R>(cluster, request, outcome -> mapper.apply(result.apply(outcome)));
    }

    @Override
    public String toString() {
        return request + (!isDone() ? " is pending" : request.outcome == null ? " " + request.failure : " succeeded");
    }
}
