package dev.lockstep.node;

/**
 * The number of packets that one TCP sender may have in flight. It doubles in each round trip until the first loss (slow
 * start), and then follows its {@link CongestionControl}. As on Linux, it grows only while the sender fills it.
 */
@Internal
public final class CongestionWindow {

    /** The payload of a full packet: an MTU of 1,500 bytes, less the IP and TCP headers with timestamps. */
    public static final int PACKET_BYTES = 1_448;

    /** The window of a new connection (RFC 6928). */
    public static final int INITIAL_PACKETS = 10;

    private static final int MIN_THRESHOLD = 2;
    private static final double CUBIC_C = 0.4;
    private static final double CUBIC_BETA = 0.7;

    /** The growth per round trip that gives CUBIC the mean window of Reno. */
    private static final double CUBIC_ALPHA = 3 * (1 - CUBIC_BETA) / (1 + CUBIC_BETA);

    private final boolean isCubic;
    private final boolean shrinksWhenIdle;
    private final long maxPackets;
    private double size = INITIAL_PACKETS;
    private double threshold = Double.POSITIVE_INFINITY;

    /** The most packets in flight in the current round trip, and how many of them are still unacknowledged. */
    private double peak;

    private double peakRemaining;

    /** CUBIC's window is {@code max(renoSize, plateau + C * sincePlateauSeconds^3)}. */
    private double plateau;

    private double sincePlateauSeconds;
    private double renoSize;
    private long updatedNanos;

    public CongestionWindow(CongestionSettings settings) {
        this.isCubic = settings.control() == CongestionControl.CUBIC;
        this.shrinksWhenIdle = settings.slowStartAfterIdle();
        this.maxPackets = settings.maxBytes() / PACKET_BYTES;
    }

    /** Returns the number of packets that may be in flight. */
    public double packets() {
        return Math.floor(size);
    }

    /** Returns whether another packet may be sent. */
    public boolean admits(double inFlight) {
        return inFlight + 1 <= size;
    }

    /** Records the number of packets in flight after a transmission. */
    public void sent(double inFlight) {
        if (inFlight >= peak || peakRemaining <= 0) {
            peak = inFlight;
            peakRemaining = inFlight;
        }
    }

    /**
     * Grows the window for acknowledged packets.
     *
     * @param isRecovering whether they were sent before the last reduction
     */
    public void acknowledged(double packets, boolean isRecovering, long nowNanos) {
        peakRemaining -= packets;
        if (size < threshold) {
            size = Math.max(size, Math.min(size + packets, Math.min(2 * peak, threshold)));
        } else if (!isRecovering && !admits(peak + 1)) {
            size += packets / size * (isCubic ? cubicGrowth(packets, nowNanos) : 1);
        }
        size = Math.min(size, (double) maxPackets);
        updatedNanos = Math.max(updatedNanos, nowNanos);
    }

    /** Advances both of CUBIC's curves, and returns the growth per round trip. */
    private double cubicGrowth(double packets, long nowNanos) {
        sincePlateauSeconds += Math.max(0, nowNanos - updatedNanos) / TimeUnits.NANOS_PER_SECOND;
        renoSize += CUBIC_ALPHA * packets / size;
        double cubic = plateau + CUBIC_C * sincePlateauSeconds * sincePlateauSeconds * sincePlateauSeconds;
        return Math.max(renoSize > size ? CUBIC_ALPHA : 0, Math.min(cubic - size, size / 2));
    }

    /** Reduces the window. All losses of one round trip count as one. */
    public void lost() {
        double before = Math.floor(size);
        plateau = before < plateau ? before * (1 + CUBIC_BETA) / 2 : before;
        threshold = Math.max(MIN_THRESHOLD, Math.floor(before * (isCubic ? CUBIC_BETA : 0.5)));
        size = threshold;
        renoSize = threshold;
        sincePlateauSeconds = -StrictMath.cbrt(Math.max(0, plateau - threshold) / CUBIC_C);
    }

    /** Restarts slow start from one packet, after a retransmission timeout. */
    public void timedOut() {
        size = 1;
    }

    /** Halves the window for each retransmission timeout that the sender was idle, down to its initial size. */
    public void resume(long idleNanos, long timeoutNanos) {
        if (idleNanos > timeoutNanos) {
            updatedNanos += idleNanos;
            if (shrinksWhenIdle) {
                threshold = Math.max(threshold, 0.75 * size);
                size = sizeAfter(idleNanos, timeoutNanos);
            }
        }
    }

    /** Returns whether this would {@linkplain #resume resume} like the window of a new connection. */
    public boolean isLikeNewAfter(long idleNanos, long timeoutNanos) {
        return idleNanos > timeoutNanos
                && Double.isInfinite(threshold)
                && (shrinksWhenIdle ? sizeAfter(idleNanos, timeoutNanos) : size) == INITIAL_PACKETS;
    }

    private double sizeAfter(long idleNanos, long timeoutNanos) {
        int halvings = (int) Math.min(Long.SIZE, idleNanos / timeoutNanos);
        return Math.max(Math.min(size, INITIAL_PACKETS), Math.scalb(size, -halvings));
    }
}
