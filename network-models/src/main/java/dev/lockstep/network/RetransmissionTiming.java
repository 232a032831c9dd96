package dev.lockstep.network;

/** Computes the retransmission timeouts and acknowledgement delays of in-order streams. */
final class RetransmissionTiming {

    private final LinkDelays delays;
    private final double marginNanos;
    private final double maxTimeoutNanos;
    private final int attempts;

    RetransmissionTiming(LinkDelays delays, Retransmission retransmission) {
        this.delays = delays;
        this.marginNanos = (double) retransmission.margin().toNanos();
        this.maxTimeoutNanos = (double) retransmission.longest().toNanos();
        this.attempts = retransmission.attempts();
    }

    /** Returns the number of timeout retransmissions after which a connection breaks. */
    int attempts() {
        return attempts;
    }

    /** Returns the retransmission timeout after the given number of consecutive timeouts. */
    long timeoutNanos(int from, int to, long atNanos, int timeouts) {
        return timeoutNanos((double) roundTripNanos(from, to, atNanos), timeouts);
    }

    /** Returns the mean round trip. */
    long roundTripNanos(int from, int to, long atNanos) {
        return DelaySampler.nanos(delays.meanNanos(from, to, atNanos) + delays.meanNanos(to, from, atNanos));
    }

    /** Returns the time that an acknowledgement takes to travel back to the sender. */
    long ackDelayNanos(int from, int to, long atNanos) {
        return DelaySampler.nanos(delays.meanNanos(to, from, atNanos));
    }

    /**
     * Returns how long a stream can remain stalled after an outage ends. With exponential backoff, each timeout equals
     * the sum of all earlier ones plus the initial timeout. The earlier ones fit within the outage, so the pending
     * timeout is barely longer than the outage. Messages queued after the oldest one are sent one round trip later.
     */
    long settlingNanos(long outageNanos) {
        return settlingNanos(outageNanos, Double.POSITIVE_INFINITY);
    }

    /** Returns the same if no one-way delay exceeds the given one. */
    long settlingNanos(long outageNanos, double delayNanos) {
        double roundTrip = 2 * Math.min(delayNanos, delays.longestMeanNanos());
        long first = timeoutNanos(roundTrip, 0);
        long last = timeoutNanos(roundTrip, attempts);
        return DelaySampler.nanos(roundTrip) + Math.min(last, DelaySampler.nanos((double) outageNanos + first));
    }

    private long timeoutNanos(double roundTripNanos, int timeouts) {
        return DelaySampler.nanos(Math.min((roundTripNanos + marginNanos) * (1L << timeouts), maxTimeoutNanos));
    }
}
