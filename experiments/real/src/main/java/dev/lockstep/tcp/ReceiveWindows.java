package dev.lockstep.tcp;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Flow control from end to end: for each node, the bytes that were sent to it and that it has not read, wherever they wait. Stopping
 * to read from a socket would not do, because nodes share connections and one paused node would block the others.
 */
final class ReceiveWindows {

    static final long WINDOW_BYTES = 16 << 20;

    /** The objects of a queued message take about this much heap in addition to its content. */
    static final int OVERHEAD_BYTES = 128;

    private final AtomicLongArray unreadBytes;

    ReceiveWindows(int nodes) {
        unreadBytes = new AtomicLongArray(nodes);
    }

    /** Any room admits a frame of any size, so that a message larger than the window can be sent. */
    boolean hasRoom(int node) {
        return unreadBytes.get(node) < WINDOW_BYTES;
    }

    void occupy(int node, int frameBytes) {
        unreadBytes.addAndGet(node, frameBytes + OVERHEAD_BYTES);
    }

    void release(int node, int frameBytes) {
        unreadBytes.addAndGet(node, -frameBytes - OVERHEAD_BYTES);
    }
}
