package dev.lockstep.kernel;

import dev.lockstep.host.Audiences;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import java.util.Arrays;

/**
 * Buffers events for deferrable observers, and the summary records of partitioned ones. One thread fills the log, and then
 * any single thread delivers it.
 */
final class ObserverLog {
    /** The number of events that are prefetched together. */
    private static final int BATCH = 256;

    /** A sort key has the entry's index in this many low bits, and its time within the window in the rest. */
    private static final int INDEX_BITS = 31;

    /** The entry of a summary record has this object as its event, and the position of the record as its node. */
    final SummaryBuffer summaries = new SummaryBuffer(this);

    private long[] times = new long[BATCH];
    private int[] nodes = new int[BATCH];

    /**
     * An {@code Object[]}, because the store check of any other array type reads the event, which is a cache miss when
     * logs are merged.
     */
    private Object[] events = new Object[BATCH];

    private int size;

    private long[] sorted = new long[0];
    private int merged;

    /** Keeps the reads of {@link #prefetch} from being optimized away. */
    int touched;

    void add(long timeNanos, int node, Object event) {
        if (size == times.length) {
            grow();
        }
        times[size] = timeNanos;
        nodes[size] = node;
        events[size++] = event;
    }

    int size() {
        return size;
    }

    /** Delivers all events in the order in which they were added, and empties the log. */
    void deliver(DeferredObservers observers) {
        for (int from = 0; from < size; from += BATCH) {
            observers.countBatch();
            deliver(from, Math.min(size, from + BATCH), observers.audiences);
        }
        clear();
    }

    private void deliver(int from, int to, Audiences audiences) {
        // copy to locals, because this object may share a cache line with the log that another thread is filling
        long[] timesNanos = times;
        int[] emitters = nodes;
        Object[] batch = events;
        touched = prefetch(batch, emitters, from, to);
        for (int entry = from; entry < to; entry++) {
            if (batch[entry] instanceof SummaryBuffer records) {
                records.deliver(timesNanos[entry], emitters[entry]);
                continue;
            }
            ProtocolEvent event = (ProtocolEvent) batch[entry];
            for (Observer observer : audiences.of(event)) {
                observer.observe(timesNanos[entry], emitters[entry], event);
            }
        }
    }

    /**
     * Sorts the log for {@link #deliverMerged}. All events must be in the window that begins at {@code windowNanos}.
     */
    void sort(long windowNanos) {
        if (sorted.length < size) {
            sorted = new long[times.length];
        }
        for (int entry = 0; entry < size; entry++) {
            sorted[entry] = (times[entry] - windowNanos) << INDEX_BITS | entry;
        }
        Arrays.sort(sorted, 0, size);
    }

    /** Delivers the events of sorted logs by time, then by log, then in the order in which they were added. */
    static void deliverMerged(ObserverLog[] logs, DeferredObservers observers) {
        Tournament earliest = new Tournament(logs.length);
        earliest.reset(log -> logs[log].nextKey());
        ObserverLog batch = new ObserverLog();
        while (earliest.key() < Long.MAX_VALUE) {
            ObserverLog log = logs[earliest.winner()];
            int entry = (int) log.sorted[log.merged++] & Integer.MAX_VALUE;
            batch.add(log.times[entry], log.nodes[entry], log.events[entry]);
            earliest.update(earliest.winner(), log.nextKey());
            if (batch.size == BATCH) {
                batch.deliver(observers);
            }
        }
        batch.deliver(observers);
        for (ObserverLog log : logs) {
            log.clear();
        }
    }

    /**
     * Reads a batch of events that are not in this core's cache, so that the misses overlap; see {@link Prefetcher}.
     */
    private static int prefetch(Object[] events, int[] nodes, int from, int to) {
        int records = 0;
        for (int entry = from; entry < to; entry++) {
            if (events[entry] instanceof SummaryBuffer buffer) {
                records += buffer.prefetch(nodes[entry]);
            } else if (events[entry] instanceof ClientEvent.Invoked invoked && invoked.operation() instanceof Record) {
                records++;
            }
        }
        return records;
    }

    private long nextKey() {
        return merged < size ? sorted[merged] >> INDEX_BITS : Long.MAX_VALUE;
    }

    private void clear() {
        Arrays.fill(events, 0, size, null);
        summaries.clear();
        size = 0;
        merged = 0;
    }

    private void grow() {
        int capacity = Math.multiplyExact(2, size);
        times = Arrays.copyOf(times, capacity);
        nodes = Arrays.copyOf(nodes, capacity);
        events = Arrays.copyOf(events, capacity);
    }
}
