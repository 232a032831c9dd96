package dev.lockstep.kernel;

import java.util.Arrays;

/**
 * Measures inbox lengths. The total waiting time of a node's entries equals the integral of its inbox length over time.
 * Tracking it costs one or two additions per enqueue and dequeue, and nothing for idle inboxes. Enqueue times are subtracted
 * first; any intermediate overflow cancels out.
 */
final class InboxMeter {

    private long[] waitedNanos = new long[0];
    private long[] occupiedNanos = new long[0];
    private int[] waiting = new int[0];
    private int[] longest = new int[0];
    private int[] entries = new int[0];

    /** Allocates space for {@code capacity} nodes. */
    void reserve(int capacity) {
        waitedNanos = Arrays.copyOf(waitedNanos, capacity);
        occupiedNanos = Arrays.copyOf(occupiedNanos, capacity);
        waiting = Arrays.copyOf(waiting, capacity);
        longest = Arrays.copyOf(longest, capacity);
        entries = Arrays.copyOf(entries, capacity);
    }

    /** Records that an entry was added to a node's inbox. */
    void enqueued(int node, long nowNanos) {
        if (node >= waiting.length) {
            reserve(Math.max(node + 1, 2 * waiting.length));
        }
        waitedNanos[node] -= nowNanos;
        if (waiting[node]++ == 0) {
            occupiedNanos[node] -= nowNanos;
        }
        entries[node]++;
        longest[node] = Math.max(longest[node], waiting[node]);
    }

    /** Records that an entry was removed from a node's inbox. */
    void dequeued(int node, long nowNanos) {
        waitedNanos[node] += nowNanos;
        if (--waiting[node] == 0) {
            occupiedNanos[node] += nowNanos;
        }
    }

    /** Records that a node's inbox was emptied. */
    void cleared(int node, long nowNanos) {
        if (node < waiting.length) {
            waitedNanos[node] += waiting[node] * nowNanos;
            occupiedNanos[node] = occupiedNanos(node, nowNanos);
            waiting[node] = 0;
        }
    }

    /** Returns the total waiting time of a node's entries, including those still waiting. */
    long waitedNanos(int node, long nowNanos) {
        return node < waiting.length ? waitedNanos[node] + waiting[node] * nowNanos : 0;
    }

    /** Returns the total time during which a node's inbox was not empty. */
    long occupiedNanos(int node, long nowNanos) {
        return node < waiting.length ? occupiedNanos[node] + (waiting[node] > 0 ? nowNanos : 0) : 0;
    }

    int length(int node) {
        return node < waiting.length ? waiting[node] : 0;
    }

    /** Returns the maximum length of a node's inbox so far. */
    int longest(int node) {
        return node < longest.length ? longest[node] : 0;
    }

    /** Returns the number of entries that have left a node's inbox. The count wraps around. */
    int departures(int node) {
        return node < entries.length ? entries[node] - waiting[node] : 0;
    }
}
