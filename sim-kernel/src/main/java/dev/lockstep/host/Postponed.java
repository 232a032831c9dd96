package dev.lockstep.host;

import dev.lockstep.node.Internal;

/**
 * A transmission whose outcome is decided after its send time, when the link may have changed. The network that
 * postponed it owns it. Its random values are the same as those of the original transmission.
 */
@Internal
public interface Postponed extends Transmission {

    /**
     * Schedules a network action on this or other postponed messages. Actions with the same time run in the order in
     * which they were scheduled, unless ties are shuffled.
     *
     * @param atNanos the time of the action; messages that it delivers must not arrive earlier
     */
    void act(long atNanos, Runnable action);

    /** Returns a transmission from which {@link #copyTo} restores this one. Those of a broadcast may share it. */
    default Postponed original() {
        return this;
    }

    /** Restores the transmission to this receiver at this time, of those whose {@link #original} this is. */
    default Postponed copyTo(int to, long sentNanos) {
        return this;
    }
}
