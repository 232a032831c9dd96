package dev.lockstep.network;

/** The time for which data of each node has waited for a congestion window, of an in-order link or of a socket. */
final class WindowWaits {

    private final long[] totalNanos;
    private final long[] countedUntilNanos;

    WindowWaits(int nodes) {
        this.totalNanos = new long[nodes];
        this.countedUntilNanos = new long[nodes];
    }

    /** Counts a period once, however many connections of the node waited in it. */
    void add(int node, long fromNanos, long untilNanos) {
        totalNanos[node] += Math.max(0, untilNanos - Math.max(fromNanos, countedUntilNanos[node]));
        countedUntilNanos[node] = Math.max(countedUntilNanos[node], untilNanos);
    }

    long totalNanos(int node) {
        return totalNanos[node];
    }
}
