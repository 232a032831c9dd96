package dev.lockstep.network;

import dev.lockstep.protocol.Cluster;

/** One active bandwidth limit. Each NIC has its own state, which only the lane of its nodes uses. */
final class RateLimit {

    private static final long FRAME_BYTES = 1_514;

    /** At high rates, a turn has several frames, which bounds the number of events. */
    private static final long TURN_NANOS = 1_000_000;

    /** The default limit of netem. */
    private static final int MAX_DATAGRAMS = 1_000;

    private final ActiveRule activation;
    private final double nanosPerByte;
    private final long queueBytes;
    private final long[] busySinceNanos;
    private final long[] freeAtNanos;
    private final int[] datagrams;
    private final long[] datagramBytes;
    private long endNanos;

    RateLimit(LinkRule.Limit rule, ActiveRule activation, Cluster cluster, long queueBytes) {
        int nics = cluster.machines() + cluster.clients();
        this.activation = activation;
        this.nanosPerByte = 8e9 / rule.rate().bitsPerSecond();
        this.queueBytes = queueBytes;
        this.busySinceNanos = new long[nics];
        this.freeAtNanos = new long[nics];
        this.datagrams = new int[nics];
        this.datagramBytes = new long[nics];
        this.endNanos = rule.endNanos();
    }

    long endNanos() {
        return endNanos;
    }

    void end() {
        endNanos = Long.MIN_VALUE;
    }

    boolean isSlowerThan(RateLimit other) {
        return nanosPerByte > other.nanosPerByte;
    }

    /** Returns the most that a flow may reserve before the others have their turns. */
    long turnBytes() {
        return Math.max(FRAME_BYTES, (long) (TURN_NANOS / nanosPerByte));
    }

    /** Reserves the next turn, and returns when it ends. */
    long reserve(int nic, long bytes, long nowNanos) {
        activation.markApplied();
        if (freeAtNanos[nic] < nowNanos) {
            freeAtNanos[nic] = nowNanos;
            busySinceNanos[nic] = nowNanos;
        }
        freeAtNanos[nic] += (long) Math.ceil(bytes * nanosPerByte);
        return freeAtNanos[nic];
    }

    /** Returns the length of the latest busy period, including the reserved turns. */
    long busyPeriodNanos(int nic) {
        return freeAtNanos[nic] - busySinceNanos[nic];
    }

    /** Takes room for a datagram, and returns whether there was any. An empty queue accepts any size. */
    boolean enqueueDatagram(int nic, long bytes) {
        if (datagrams[nic] == MAX_DATAGRAMS || (datagrams[nic] > 0 && datagramBytes[nic] + bytes > queueBytes)) {
            return false;
        }
        datagrams[nic]++;
        datagramBytes[nic] += bytes;
        return true;
    }

    void dequeueDatagram(int nic, long bytes) {
        datagrams[nic]--;
        datagramBytes[nic] -= bytes;
    }
}
