package dev.lockstep.protocol;

import dev.lockstep.node.Internal;

/**
 * The number of requests that a client may have in flight. Too few limit the throughput of a distant cluster. Too many let an overload
 * or an outage fill the servers' inboxes and reply caches.
 *
 * <p>The limit therefore rises to twice the bandwidth-delay product: the highest throughput that the client has had, times
 * its lowest latency. For example, 3,000 operations per second at 500 ms allow 3,000 requests. Queueing lengthens the latency
 * in proportion to the requests in flight, so it does not raise the limit.
 */
@Internal
public final class InFlightLimit {

    private static final double HEADROOM = 2;

    private final int max;
    private int limit;
    private long lowestLatencyNanos = Long.MAX_VALUE;

    public InFlightLimit(int initial, int max) {
        this.max = max;
        limit = Math.min(initial, max);
    }

    /** Returns the lowest latency so far, or {@link Long#MAX_VALUE}. */
    public long lowestLatencyNanos() {
        return lowestLatencyNanos;
    }

    public int requests() {
        return limit;
    }

    /**
     * Records the result of a request that was sent once.
     *
     * @param othersInFlight the requests that were in flight when it was sent
     */
    public void onResponse(int othersInFlight, long latencyNanos) {
        lowestLatencyNanos = Math.min(lowestLatencyNanos, latencyNanos);
        double product = (othersInFlight + 1.0) * lowestLatencyNanos / Math.max(1, latencyNanos);
        limit = (int) Math.min(max, Math.max(limit, HEADROOM * product));
    }
}
