package dev.lockstep.network;

/** A FIFO queue of acknowledgements in one array. A thousand nodes on lossy links have a million of these queues. */
final class AckQueue {

    /** Enough for the packets of the largest window. */
    private static final int COUNT_BITS = 20;

    /** The last packet number with the number of packets, and the time of each entry, in {@code [head, tail)}. */
    private long[] entries = new long[4];

    private int head;
    private int tail;

    boolean isEmpty() {
        return head == tail;
    }

    int size() {
        return (tail - head) / 2;
    }

    void add(long packetNumber, int packets, long atNanos) {
        if (tail == entries.length) {
            long[] target = 2 * head >= tail ? entries : new long[2 * entries.length];
            System.arraycopy(entries, head, target, 0, tail - head);
            entries = target;
            tail -= head;
            head = 0;
        }
        entries[tail++] = packetNumber << COUNT_BITS | packets;
        entries[tail++] = atNanos;
    }

    /** Returns the time of the first entry, which must exist. */
    long firstNanos() {
        return entries[head + 1];
    }

    int firstPackets() {
        return (int) entries[head] & ((1 << COUNT_BITS) - 1);
    }

    /** Removes the first entry, which must exist, and returns its packet number. */
    long remove() {
        head += 2;
        return entries[head - 2] >> COUNT_BITS;
    }
}
