package dev.lockstep.node;

/** The algorithm that sizes the congestion window of a simulated TCP connection. */
public enum CongestionControl {
    /** No window: a connection does not slow down after a loss. */
    NONE,

    /** Halves the window after a loss, and adds one packet per round trip (RFC 5681). */
    RENO,

    /** Linux's default. Reduces the window by 30 % after a loss, and regrows it as a cubic function of time (RFC 9438). */
    CUBIC
}
