package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * Options for the expiry of client sessions (dissertation 6.3).
 *
 * @param capacity the maximum number of open sessions. Opening another evicts the least recently used
 * @param timeout how long an unused session lasts, in the logical time that leaders record in the log. Expiry may take
 *     up to a quarter longer. Idle clients send keep-alives. Zero disables the timeout
 */
public record SessionOptions(int capacity, Duration timeout) {

    /** The number of ticks per session timeout. */
    static final int TICKS = 4;

    /** The default options: up to 10,000 sessions, and no timeout. */
    public static final SessionOptions DEFAULTS = new SessionOptions(
            // Dissertation 6.3 requires a bound that all servers agree on. This one exceeds the clients of typical
            // scenarios.
            10_000,
            // The capacity already bounds memory. A timeout costs log entries, and can expire the session of a
            // partitioned client, leaving the outcome of its operations unknown. LogCabin uses one hour, ZooKeeper
            // seconds.
            Duration.ZERO);

    /** Validates the options. */
    public SessionOptions {
        if (capacity < 1) {
            throw new IllegalArgumentException("sessions.capacity=" + capacity + " must be at least 1");
        }
        if (timeout.isNegative()) {
            throw new IllegalArgumentException(
                    "sessions.timeout=" + timeout + " must not be negative; 0 means no expiry");
        }
    }

    /** Returns whether sessions have a timeout. */
    @Internal
    public boolean areTimed() {
        return !timeout.isZero();
    }

    /** Returns the interval between ticks, which is also the keep-alive interval of an idle client. */
    @Internal
    public long tickNanos() {
        return timeout.toNanos() / TICKS;
    }

    void validate(Duration retryTimeout) {
        if (areTimed() && timeout.compareTo(retryTimeout.multipliedBy(TICKS)) < 0) {
            throw new IllegalArgumentException("sessions.timeout=" + timeout + " must be at least " + TICKS
                    + " times retryTimeout=" + retryTimeout + ", or be 0: a session must survive a few lost requests");
        }
    }
}
