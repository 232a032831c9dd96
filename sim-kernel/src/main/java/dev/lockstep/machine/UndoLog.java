package dev.lockstep.machine;

import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** How to take back the writes that are not durable yet, oldest first, and when which of them will be. */
final class UndoLog {

    /** Undo of an append: it needs nothing but the fact. */
    static final Object APPEND = new Object();

    private static final long NEVER = Long.MAX_VALUE;

    /** The writes that are no appends. Those are nearly all, and only counted. */
    private final ArrayDeque<Write> others = new ArrayDeque<>();

    private long lastOther;
    private long writes;
    private long durable;

    // the oldest sync that is not known to be done; mostly there is no other, and no object is made or looked at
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

    /** All writes so far will be durable at this time. */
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

    /** Forgets the writes that are durable by now. */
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

    /** Number of writes that are not known to be durable. */
    int pending() {
        return Math.toIntExact(writes - durable);
    }

    /** Takes the newest write off, after a crash; {@link #clear} follows. */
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
