package dev.lockstep.protocol;

import dev.lockstep.node.Internal;
import java.time.Duration;
import java.util.List;

/** A protocol that declares how many messages it usually sends, which the check {@code no-storm} verifies. */
@Internal
public interface BoundedTraffic {

    /**
     * The messages that one group usually sends.
     *
     * @param perOperation the messages for an operation, a retry, an administrative action, a crash, or the start of all replicas
     * @param perSecond the messages of the timers that send whether or not there is work
     * @param perOutage the additional messages for a crash, and for each timeout in which no operation succeeds
     * @param timeout how long an operation waits before it is retried
     */
    record Usual(double perOperation, double perSecond, double perOutage, Duration timeout) {}

    /** Returns the usual traffic of a group with these options of the protocol. */
    Usual usualTraffic(Record options, Cluster group);

    /** Returns the types of the messages that transfer state, whose number depends on its size instead. */
    default List<String> bulkMessages() {
        return List.of();
    }

    /** Returns the messages per second of a timer, or 0 if its interval is zero, which disables it. */
    static double rate(double messages, Duration interval) {
        return interval.isZero() ? 0 : messages * 1e9 / interval.toNanos();
    }
}
