package dev.lockstep.check;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Tries one order of the writes on one part of the state, in linear time. The order is a claim and no more: the model is
 * carried through it, each answer compared, and no operation may stand before one that had ended when it was invoked. What
 * is wrong with the order makes the proof fail, and never succeed.
 *
 * <p>Reads need no place in the order. Each takes the first one between the writes at which the state gives its answer, and
 * which is not before that of a read that had ended when it was invoked. If any places will do, these do.
 */
final class WitnessReplay<O, R, S> {

    private final History<O, R> history;
    private final SequentialModel<O, R, S> model;
    private final int[] writes;
    private final int[] reads;
    /** By number of writes that have a place: the first completion among the others. */
    private final long[] othersEndNanos;

    /** By position in the reads: the number of writes before it, or -1 if it has no place. */
    private final int[] places;
    /** Reads that may have a place and have none, by their position in the reads. */
    private int[] waiting = new int[8];

    private int waitingCount;
    private int nextRead;
    private int failed = -1;

    /**
     * A replay.
     *
     * @param writes positions in the history, in the order to try: all that took place, and of unknown ones any
     * @param reads positions of the reads that were answered, in the order of their invocation
     */
    WitnessReplay(History<O, R> history, SequentialModel<O, R, S> model, int[] writes, int[] reads) {
        this.history = history;
        this.model = model;
        this.writes = writes;
        this.reads = reads;
        places = new int[reads.length];
        Arrays.fill(places, -1);
        othersEndNanos = new long[writes.length + 1];
        Arrays.fill(othersEndNanos, Long.MAX_VALUE);
        for (int i = writes.length - 1; i >= 0; i--) {
            othersEndNanos[i] = Math.min(othersEndNanos[i + 1], history.completedNanos(writes[i]));
        }
    }

    /** Whether the order explains all answers. */
    boolean succeeds(Object part) {
        S state = model.initial(part);
        long begunNanos = Long.MIN_VALUE;
        for (int placed = 0; placed <= writes.length; placed++) {
            if (!placeReads(state, placed, begunNanos)) {
                return false;
            }
            if (placed < writes.length) {
                int write = writes[placed];
                begunNanos = Math.max(begunNanos, history.invokedNanos(write));
                @Nullable
                S next = begunNanos > history.completedNanos(write)
                        ? null
                        : model.step(state, history.operation(write), history.result(write));
                if (next == null) {
                    failed = write;
                    return false;
                }
                state = next;
            }
        }
        failed = waitingCount == 0 ? -1 : reads[waiting[0]];
        return waitingCount == 0;
    }

    /** The position in the history of the operation that the order does not explain; -1 if it explains all. */
    int failed() {
        return failed;
    }

    /** By position in the reads: the number of writes before it; -1 if it has no place, or the replay failed before. */
    int[] places() {
        return places;
    }

    /** After a successful replay: the positions of writes and reads, merged into one order. */
    int[] linearization() {
        long[] sorted = new long[reads.length];
        Arrays.setAll(sorted, read -> ((long) places[read] << Integer.SIZE) + read);
        Arrays.sort(sorted);
        int[] order = new int[writes.length + reads.length];
        int read = 0;
        for (int i = 0; i < order.length; i++) {
            boolean isRead = read < reads.length && places[(int) sorted[read]] == i - read;
            order[i] = isRead ? reads[(int) sorted[read++]] : writes[i - read];
        }
        return order;
    }

    /** Gives this place to the reads that can have it. Returns false if one waits that cannot have any later one. */
    private boolean placeReads(S state, int placed, long begunNanos) {
        while (nextRead < reads.length && history.invokedNanos(reads[nextRead]) <= othersEndNanos[placed]) {
            if (waitingCount == waiting.length) {
                waiting = Arrays.copyOf(waiting, 2 * waitingCount);
            }
            waiting[waitingCount++] = nextRead++;
        }
        int kept = 0;
        long waitingEndNanos = Long.MAX_VALUE;
        for (int i = 0; i < waitingCount; i++) {
            int read = reads[waiting[i]];
            if (history.completedNanos(read) < begunNanos) {
                failed = read;
                return false;
            }
            boolean hasPlace = history.invokedNanos(read) <= waitingEndNanos
                    && model.step(state, history.operation(read), history.result(read)) != null;
            if (hasPlace) {
                places[waiting[i]] = placed;
            } else {
                waitingEndNanos = Math.min(waitingEndNanos, history.completedNanos(read));
                waiting[kept++] = waiting[i];
            }
        }
        waitingCount = kept;
        return true;
    }
}
