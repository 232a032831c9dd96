package dev.lockstep.node;

/**
 * What the {@link CongestionWindow}s of a network have in common.
 *
 * @param maxBytes the most that a window allows in flight
 * @param slowStartAfterIdle whether an idle window shrinks, as with Linux's {@code tcp_slow_start_after_idle}
 */
@Internal
public record CongestionSettings(CongestionControl control, long maxBytes, boolean slowStartAfterIdle) {

    /** The settings of connections without a window. */
    public static final CongestionSettings NONE = new CongestionSettings(CongestionControl.NONE, Long.MAX_VALUE, false);

    public boolean hasWindow() {
        return control != CongestionControl.NONE;
    }
}
