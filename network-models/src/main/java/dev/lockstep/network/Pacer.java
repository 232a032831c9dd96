package dev.lockstep.network;

import static dev.lockstep.network.RateLimit.TURN_NANOS;

import org.jspecify.annotations.Nullable;

/**
 * Paces one flow by all the {@link RateLimits} on its link. It reserves one turn at a time, so the flows of a NIC share its rate
 * round-robin. Data is committed once its turn ends within {@link RateLimit#TURN_NANOS}, like the packets in a driver's ring. A lightly
 * loaded NIC therefore needs no events, and data does not wait for a turn at the rate of a fault that has ended.
 */
final class Pacer {

    private final RateLimits limits;
    private int from;
    private int to;
    private LinkTransport transport = LinkTransport.STREAM;

    /** The committed bytes of the next message, which may need several turns. */
    private long creditBytes;

    /** The bytes of the current turn that are not committed. */
    private long turnBytes;

    private long turnEndNanos;
    private double nanosPerByte;

    /** The fault whose limit ends that turn last, or null if the NIC does. */
    private RateLimits.@Nullable Fault awaited;

    private long atNanos;

    Pacer(RateLimits limits) {
        this.limits = limits;
    }

    /** Makes this the pacer of a new flow, and returns it. */
    Pacer begin(int sender, int receiver, LinkTransport kind) {
        from = sender;
        to = receiver;
        transport = kind;
        creditBytes = 0;
        turnBytes = 0;
        turnEndNanos = 0;
        return this;
    }

    /**
     * Returns whether the flow may send this many bytes, which it then must.
     *
     * @param backlogBytes all that the flow has to send, so that small messages can share a turn
     */
    boolean acquire(long bytes, long backlogBytes, long nowNanos) {
        atNanos = nowNanos;
        while (creditBytes < bytes && (turnBytes > 0 || reserveTurn(backlogBytes - creditBytes, nowNanos))) {
            long neededBytes = Math.min(turnBytes, bytes - creditBytes);
            long endNanos = turnEndNanos - (long) ((turnBytes - neededBytes) * nanosPerByte);
            if (endNanos - TURN_NANOS <= nowNanos) {
                creditBytes += neededBytes;
                turnBytes -= neededBytes;
                atNanos = Math.max(nowNanos, endNanos);
            } else if (awaited != null && awaited.endNanos() <= nowNanos) {
                turnBytes = 0;
                turnEndNanos = nowNanos;
            } else {
                // as late as possible, so that one event serves all small messages of a turn
                long latestNanos = Math.min(endNanos, turnEndNanos - TURN_NANOS);
                atNanos = awaited == null ? latestNanos : Math.min(latestNanos, awaited.wakeUpNanos(nowNanos));
                return false;
            }
        }
        creditBytes = 0;
        return true;
    }

    /** Returns when the last of the acquired bytes is on the wire or, if none were acquired, when to try again. */
    long atNanos() {
        return atNanos;
    }

    /** Forfeits the time that was reserved for data that the flow has dropped. */
    void limitCredit(long backlogBytes) {
        creditBytes = Math.min(creditBytes, backlogBytes);
        turnBytes = Math.min(turnBytes, backlogBytes - creditBytes);
    }

    /** Returns false if no limit applies. */
    private boolean reserveTurn(long wantedBytes, long nowNanos) {
        RateLimit slowest = limits.slowest(from, to, transport, nowNanos);
        if (slowest == null) {
            return false;
        }
        nanosPerByte = slowest.nanosPerByte;
        turnBytes = Math.min(wantedBytes, slowest.turnBytes());
        Nics nics = limits.nics();
        turnEndNanos = Math.max(turnEndNanos, nics == null ? nowNanos : nics.reserve(from, turnBytes, nowNanos));
        awaited = null;
        int at = limits.nextFault(from, to, transport, RuleIndex.NONE, nowNanos);
        for (; at != RuleIndex.NONE; at = limits.nextFault(from, to, transport, at, nowNanos)) {
            long endNanos = limits.fault(at).reserve(from, turnBytes, nowNanos);
            if (endNanos > turnEndNanos) {
                turnEndNanos = endNanos;
                awaited = limits.fault(at);
            }
        }
        return true;
    }
}
