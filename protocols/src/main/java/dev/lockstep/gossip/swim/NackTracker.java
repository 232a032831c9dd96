package dev.lockstep.gossip.swim;

import dev.lockstep.gossip.swim.SwimMessage.Nack;
import dev.lockstep.node.NodeContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the outstanding pings that a member has sent on behalf of other probers. If the target does not respond in
 * time, the member sends the prober a nack (Lifeguard, local health).
 */
final class NackTracker {

    /**
     * The nack timeout as a fraction of the time that the prober waits for indirect acks. The remainder lets the nack
     * travel back.
     */
    private static final double TIMEOUT_FRACTION = 0.8;

    private final long timeoutNanos;
    private final List<RelayedPing> open = new ArrayList<>(2);

    private record RelayedPing(int prober, long probe, long deadlineNanos) {}

    NackTracker(SwimOptions options) {
        this.timeoutNanos = options.extensions().memberlistAwareness()
                ? options.pingTimeout().toNanos()
                : (long) (TIMEOUT_FRACTION
                        * options.period().minus(options.pingTimeout()).toNanos());
    }

    /** Records a ping sent on behalf of a prober. */
    void track(NodeContext context, int prober, long probe) {
        if (open.isEmpty()) {
            context.setTimer(SwimTimer.NACK, timeoutNanos);
        }
        open.add(new RelayedPing(prober, probe, context.monotonicNanos() + timeoutNanos));
    }

    /** Records that the target acknowledged the ping. */
    void acknowledge(int prober, long probe) {
        open.removeIf(ping -> ping.prober == prober && ping.probe == probe);
    }

    /** Sends a nack for each ping that has timed out. */
    void timeout(NodeContext context) {
        long nowNanos = context.monotonicNanos();
        while (!open.isEmpty() && open.get(0).deadlineNanos <= nowNanos) {
            RelayedPing ping = open.remove(0);
            context.send(ping.prober, new Nack(ping.probe));
        }
        if (!open.isEmpty()) {
            context.setTimer(SwimTimer.NACK, open.get(0).deadlineNanos - nowNanos);
        }
    }

    /** Forgets all pings, because the caller has cancelled the timer. */
    void cancelled() {
        open.clear();
    }
}
