package dev.lockstep.network;

/** A FIFO queue of acknowledgements in one array. A thousand nodes have a million of these queues, each with several entries. */
final class AckQueue {

    /** The packet number and the time of each entry, in {@code [head, tail)}. */
    private long[] entries = new long[4];

    private int head;
    private int tail;

    boolean isEmpty() {
        return head == tail;
    }

    int size() {
        return (tail - head) / 2;
    }

    void add(long packetNumber, long atNanos) {
        if (tail == entries.length) {
            long[] target = 2 * head >= tail ? entries : new long[2 * entries.length];
            System.arraycopy(entries, head, target, 0, tail - head);
            entries = target;
            tail -= head;
            head = 0;
        }
        entries[tail++] = packetNumber;
        entries[tail++] = atNanos;
    }

    /** Returns the time of the first entry, which must exist. */
    long firstNanos() {
        return entries[head + 1];
    }

    /** Removes the first entry, which must exist, and returns its packet number. */
    long remove() {
        head += 2;
        return entries[head - 2];
    }
}
