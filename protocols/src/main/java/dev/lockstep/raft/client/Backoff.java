package dev.lockstep.raft.client;

import dev.lockstep.node.NodeContext;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.raft.RaftPurpose;

/**
 * A client's retry timeout. With backoff, all operations of the client share it, as the segments of a TCP connection
 * share theirs (RFC 6298). It doubles at most once per timeout, and is reset when an operation completes within the
 * initial timeout. Jitter reduces each doubled value by up to half.
 */
final class Backoff {

    private final long initialNanos;
    private final long maxNanos;
    private long ceilingNanos;
    private long timeoutNanos;
    private long nextIncreaseNanos;

    Backoff(RaftOptions options) {
        initialNanos = options.retryTimeout().toNanos();
        maxNanos = options.requests().maxBackoff().toNanos();
        ceilingNanos = initialNanos;
        timeoutNanos = initialNanos;
    }

    long timeoutNanos() {
        return timeoutNanos;
    }

    void onRetry(NodeContext context) {
        if (maxNanos > 0 && context.monotonicNanos() >= nextIncreaseNanos) {
            ceilingNanos = ceilingNanos > maxNanos / 2 ? maxNanos : 2 * ceilingNanos;
            timeoutNanos =
                    context.drawBetween(RaftPurpose.BACKOFF, Math.max(initialNanos, ceilingNanos / 2), ceilingNanos);
            nextIncreaseNanos = context.monotonicNanos() + timeoutNanos;
        }
    }

    /** Resets the timeout if the operation was fast enough, and returns whether the timeout became shorter. */
    boolean onCompleted(long latencyNanos) {
        if (ceilingNanos == initialNanos || latencyNanos >= initialNanos) {
            return false;
        }
        ceilingNanos = initialNanos;
        timeoutNanos = initialNanos;
        nextIncreaseNanos = 0;
        return true;
    }
}
