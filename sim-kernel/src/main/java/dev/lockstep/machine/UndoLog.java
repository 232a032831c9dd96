package dev.lockstep.machine;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The undo entries of the writes that are not yet durable, oldest first, and the completion times of the pending syncs.
 */
final class UndoLog {

    /** The undo entry for an append, which needs no data. */
    static final Object APPEND = new Object();

    private static final long NEVER = Long.MAX_VALUE;

    /** The writes other than appends. Almost all writes are appends, which are only counted. */
    private final ArrayDeque<Write> others = new ArrayDeque<>(1);

    private long lastOther;
    private long writes;
    private long durable;

    // the oldest pending sync; it is usually the only one, so it is stored inline to avoid allocation
    private long firstDoneNanos = NEVER;
    private long firstWrites;
    private @Nullable ArrayDeque<Sync> laterSyncs;

    void add(Object undoEntry) {
        writes++;
        if (undoEntry != APPEND) {
            others.addLast(new Write(writes, undoEntry));
            lastOther = writes;
        }
    }

    /** Records that all writes so far become durable at the given time. */
    void syncDoneAt(long timeNanos) {
        if (firstDoneNanos == NEVER) {
            firstDoneNanos = timeNanos;
            firstWrites = writes;
            return;
        }
        if (laterSyncs == null) {
            laterSyncs = new ArrayDeque<>();
        }
        laterSyncs.addLast(new Sync(timeNanos, writes));
    }

    /** Changes the completion times of the pending syncs. */
    void moveSyncs(LongUnaryOperator newTime) {
        firstDoneNanos = newTime.applyAsLong(firstDoneNanos);
        if (laterSyncs != null) {
            for (int left = laterSyncs.size(); left > 0; left--) {
                Sync sync = laterSyncs.removeFirst();
                laterSyncs.addLast(new Sync(newTime.applyAsLong(sync.doneNanos), sync.writes));
            }
        }
    }

    /** Discards the undo entries of the writes that are durable at the given time. */
    void settle(long nowNanos) {
        boolean hasOthers = lastOther > durable;
        while (firstDoneNanos != NEVER && firstDoneNanos <= nowNanos) {
            durable = firstWrites;
            Sync next = laterSyncs == null ? null : laterSyncs.pollFirst();
            if (next == null) {
                firstDoneNanos = NEVER;
                laterSyncs = null;
            } else {
                firstDoneNanos = next.doneNanos;
                firstWrites = next.writes;
            }
        }
        while (hasOthers && !others.isEmpty() && others.getFirst().number <= durable) {
            others.removeFirst();
        }
    }

    /** Returns the number of writes that are not known to be durable. */
    int pending() {
        return Math.toIntExact(writes - durable);
    }

    /** Removes and returns the newest undo entry during crash recovery. The caller must finish with {@link #clear}. */
    Object removeLast() {
        long number = writes--;
        return !others.isEmpty() && others.getLast().number == number ? others.removeLast().undoEntry : APPEND;
    }

    /** Visits the undo entries of the writes that are not known to be durable, newest first. */
    void forEachPending(Consumer<Object> visitor) {
        ArrayDeque<Write> left = others.clone();
        for (long number = writes; number > durable; number--) {
            visitor.accept(!left.isEmpty() && left.getLast().number == number ? left.removeLast().undoEntry : APPEND);
        }
    }

    void clear() {
        others.clear();
        durable = writes;
        firstDoneNanos = NEVER;
        laterSyncs = null;
    }

    private record Write(long number, Object undoEntry) {}

    private record Sync(long doneNanos, long writes) {}
}
