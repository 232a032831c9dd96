package dev.lockstep.testing;

import dev.lockstep.node.Message;
import dev.lockstep.node.Storage;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory {@link Storage} for unit tests. It records every write, so that a test can choose when syncs complete
 * and simulate a crash at any point.
 */
public final class RecordingStorage implements Storage {

    private final List<Write> writes = new ArrayList<>();
    private final Deque<PendingSync> pendingSyncs = new ArrayDeque<>();
    private final Map<String, Object> cells = new TreeMap<>();
    private final List<Object> log = new ArrayList<>();
    private Consumer<Effect> recorder = effect -> {};
    private long firstPosition;
    private int durableWrites;

    /** Creates empty storage. */
    public RecordingStorage() {}

    void recordTo(Consumer<Effect> newRecorder) {
        this.recorder = newRecorder;
    }

    @Override
    public void put(String cell, Object value, long sizeBytes) {
        write(new Write.Put(cell, value, sizeBytes));
    }

    @Override
    public <T> @Nullable T get(String cell, Class<T> type) {
        return type.cast(cells.get(cell));
    }

    @Override
    public void remove(String cell) {
        if (cells.containsKey(cell)) {
            write(new Write.Remove(cell));
        }
    }

    @Override
    public List<String> cells() {
        return List.copyOf(cells.keySet());
    }

    @Override
    public void append(Object logRecord, int sizeBytes) {
        write(new Write.Append(logRecord, sizeBytes));
    }

    @Override
    public void truncate(long position) {
        if (position < firstPosition || position > endPosition()) {
            throw outOfBounds(position, endPosition());
        }
        write(new Write.Truncate(position));
    }

    @Override
    public void discardBefore(long position) {
        write(new Write.DiscardBefore(position));
    }

    @Override
    public long firstPosition() {
        return firstPosition;
    }

    @Override
    public long endPosition() {
        return firstPosition + log.size();
    }

    @Override
    public Object read(long position) {
        if (position < firstPosition || position >= endPosition()) {
            throw outOfBounds(position, endPosition() - 1);
        }
        return log.get((int) (position - firstPosition));
    }

    @Override
    public void sync(Message completion) {
        pendingSyncs.add(new PendingSync(completion, writes.size()));
        recorder.accept(new Effect.SyncStarted(completion));
    }

    @Override
    public void force() {
        durableWrites = writes.size();
        recorder.accept(new Effect.Forced());
    }

    /** Returns all writes so far, in order. */
    public List<Write> writes() {
        return List.copyOf(writes);
    }

    /** Returns the number of leading {@link #writes} that are durable. */
    public int durableWrites() {
        return durableWrites;
    }

    /** Returns the number of syncs that have started but that the test has not completed. */
    public int pendingSyncs() {
        return pendingSyncs.size();
    }

    /**
     * Completes the oldest pending sync.
     *
     * @return the completion message, which the test should deliver to the node as a message from itself
     * @throws IllegalStateException if no sync is pending
     */
    public Message completeSync() {
        PendingSync sync = pendingSyncs.poll();
        if (sync == null) {
            throw new IllegalStateException("no sync is in progress");
        }
        durableWrites = Math.max(durableWrites, sync.writes);
        return sync.completion;
    }

    /** Returns a copy of this storage as it would be after a crash that loses all unsynced writes. */
    public RecordingStorage afterLosingUnsynced() {
        return afterKeeping(durableWrites);
    }

    /**
     * Returns a copy of this storage as it would be after a crash that preserves only a prefix of the writes.
     *
     * @param keptWrites the length of the prefix, from {@link #durableWrites()} to the total number of writes
     */
    public RecordingStorage afterKeeping(int keptWrites) {
        if (keptWrites < durableWrites || keptWrites > writes.size()) {
            throw new IllegalArgumentException("keptWrites=" + keptWrites + " must be between " + durableWrites
                    + " (the durable writes) and " + writes.size() + " (all writes)");
        }
        RecordingStorage survivor = new RecordingStorage();
        for (Write write : writes.subList(0, keptWrites)) {
            survivor.write(write);
        }
        survivor.durableWrites = keptWrites;
        return survivor;
    }

    private void write(Write write) {
        writes.add(write);
        switch (write) {
            case Write.Put put -> cells.put(put.cell(), put.value());
            case Write.Remove remove -> cells.remove(remove.cell());
            case Write.Append append -> log.add(append.logRecord());
            case Write.Truncate truncate ->
                log.subList((int) (truncate.position() - firstPosition), log.size())
                        .clear();
            case Write.DiscardBefore discard
            when discard.position() > firstPosition -> {
                log.subList(0, (int) Math.min(log.size(), discard.position() - firstPosition))
                        .clear();
                firstPosition = discard.position();
            }
            case Write.DiscardBefore _ -> {}
        }
        recorder.accept(new Effect.Written(write));
    }

    private IndexOutOfBoundsException outOfBounds(long position, long last) {
        return new IndexOutOfBoundsException("position=" + position + " must be from " + firstPosition + " to " + last);
    }

    private record PendingSync(Message completion, int writes) {}
}
