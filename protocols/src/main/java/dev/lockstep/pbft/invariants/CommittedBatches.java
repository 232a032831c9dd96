package dev.lockstep.pbft.invariants;

import dev.lockstep.pbft.SequenceTable;
import java.util.Arrays;

/**
 * The first batch committed at each sequence number by any correct replica, and the earliest view in which it
 * committed. Several invariants share an instance. Entries covered by the stable checkpoints of all replicas are
 * discarded, because no replica can order them again.
 */
final class CommittedBatches {

    /** The maximum number of batches retained for a lagging replica, which may have failed permanently. */
    private static final long MAX_LAG = 1 << 16;

    private final SequenceTable digests = new SequenceTable();
    /** The earliest view in which each batch committed, plus one so that 0 means absent. */
    private final SequenceTable views = new SequenceTable();

    /** The replica that committed each batch in that view, plus one. */
    private final SequenceTable committers = new SequenceTable();

    private final long[] stable;
    private long horizon;
    private long highest;

    CommittedBatches(int replicas) {
        stable = new long[replicas];
    }

    /** Records a commit. Returns the first digest committed at this sequence number, or 0 if it has been discarded. */
    long commit(int replica, long sequence, long view, long digest) {
        long known = digests.get(sequence);
        if (known == 0 && sequence > horizon) {
            digests.set(sequence, digest);
            views.set(sequence, view + 1);
            committers.set(sequence, replica + 1L);
            highest = Math.max(highest, sequence);
            return digest;
        }
        if (known == digest && view < view(sequence)) {
            views.set(sequence, view + 1);
            committers.set(sequence, replica + 1L);
        }
        return known;
    }

    /** Returns the committed digest, or 0 if there is none or it has been discarded. */
    long digest(long sequence) {
        return digests.get(sequence);
    }

    /** Returns the earliest known view of the commit. Valid only if {@link #digest} is not 0. */
    long view(long sequence) {
        return views.get(sequence) - 1;
    }

    /** Returns the first replica that committed the batch in its {@link #view}, or -1 if {@link #digest} is 0. */
    int committer(long sequence) {
        return (int) committers.get(sequence) - 1;
    }

    /** Returns the highest committed sequence number. */
    long highest() {
        return highest;
    }

    /** Returns the sequence number up to which all entries have been discarded. */
    long horizon() {
        return horizon;
    }

    /** Stops retaining entries for a replica that has become Byzantine. */
    void markByzantine(int node) {
        if (node < stable.length) {
            stable[node] = Long.MAX_VALUE;
        }
    }

    /** Resumes retaining entries for a recovered replica, which has the given stable checkpoint. */
    void markCorrect(int replica, long sequence) {
        stable[replica] = sequence;
    }

    /** Records a replica's new stable checkpoint, and discards the entries that no replica needs. */
    void recordStable(int replica, long sequence) {
        stable[replica] = Math.max(stable[replica], sequence);
        long lowest = Arrays.stream(stable).min().orElseThrow();
        horizon = Math.max(horizon, Math.max(lowest, sequence - MAX_LAG));
        digests.discardUpTo(horizon);
        views.discardUpTo(horizon);
        committers.discardUpTo(horizon);
    }
}
