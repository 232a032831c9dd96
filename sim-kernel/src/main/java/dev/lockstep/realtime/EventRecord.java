package dev.lockstep.realtime;

import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;

/**
 * The log of all events that observers received in a run, in order: times never decrease, and causes precede their
 * effects. The events are streamed to a reader in chunks, and discarded.
 */
final class EventRecord {

    private static final int CHUNK = 4096;

    private final RecordReader reader;
    private Chunk chunk = new Chunk();
    private long size;

    EventRecord(RecordReader reader) {
        this.reader = reader;
    }

    /** Returns the number of events. */
    long size() {
        return size;
    }

    /** Hands the buffered events to the reader. */
    void flush() {
        if (chunk.count > 0) {
            reader.submit(chunk);
            chunk = new Chunk();
        }
    }

    void add(long timeNanos, int node, ProtocolEvent event) {
        if (chunk.count == CHUNK) {
            flush();
        }
        chunk.add(timeNanos, node, event);
        size++;
    }

    static final class Chunk {
        private final long[] times = new long[CHUNK];
        private final int[] nodes = new int[CHUNK];
        private final ProtocolEvent[] events = new ProtocolEvent[CHUNK];
        private int count;

        void add(long timeNanos, int node, ProtocolEvent event) {
            times[count] = timeNanos;
            nodes[count] = node;
            events[count] = event;
            count++;
        }

        void replay(Observer observer) {
            for (int i = 0; i < count; i++) {
                observer.observe(times[i], nodes[i], events[i]);
            }
        }
    }
}
