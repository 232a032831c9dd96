package dev.lockstep.measure.linearizability;

import dev.lockstep.measure.OperationLookup;
import dev.lockstep.measure.TrackedOperation;
import dev.lockstep.model.KeyValueModel;
import dev.lockstep.model.KeyValueModel.Cell;
import dev.lockstep.node.LookupOnly;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Proves a history linearizable in one pass, given the order of its writes. Each event takes amortized constant time.
 *
 * <p>The reported writes of a key form a sequence of versions, which the model computes. The <em>visible</em> version
 * of a key is the latest one that a response has depended on. A write gets its version after its invocation, and a read
 * must return the version that was visible at its invocation, or a later one. So if one operation completes before
 * another begins, the second has the same version or a later one, and ordering the operations by version is a
 * linearization.
 *
 * <p>This argument does not assume that the reported order is correct. A wrong order causes a mismatch, which is
 * inconclusive.
 */
@LookupOnly("keys are found by name, and versions by value")
public final class LinearizabilityProof {

    /**
     * The number of superseded versions that a run retains in addition to a few per pending operation. A read of an older
     * version is a mismatch.
     */
    private static final int SPARE_VERSIONS = 1 << 16;

    private static final int MIN_SPARE_VERSIONS_PER_GROUP = 1 << 12;

    private static final int VERSIONS_PER_PENDING = 4;

    private final KeyValueModel model;
    private final int spareVersions;
    private final Map<String, Key> keys = new HashMap<>();

    /** The versions in {@link Key#superseded}, oldest first. */
    private final Deque<Version> superseded = new ArrayDeque<>();

    private OperationLookup lookup = OperationLookup.withOwnTable();

    /** The pending reads form a ring in the order of their invocation. Null if there are none. */
    private @Nullable Pending oldestRead;

    private int pending;
    private int unexecuted;
    private long invocations;
    private long responses;
    private long reads;
    private long lastNanos;
    private boolean holds = true;

    private static final class Key {
        final UnexecutedWrites unexecuted = new UnexecutedWrites();
        Version visible;
        Version latest;
        int pendingReads;
        boolean isAppended;

        /** The last version of each value that a pending read may still return. */
        @Nullable
        Map<@Nullable Value, Version> superseded;

        Key(Cell initial) {
            visible = new Version(this, initial, 0);
            latest = visible;
        }
    }

    private static final class Version {
        final Key key;
        final Cell cell;
        final long number;

        /** Null once this version is superseded, so that a stored version retains no others. */
        @Nullable
        Version next;

        /** The invocation count at the time this version was superseded. */
        long supersededAt;

        Version(Key key, Cell cell, long number) {
            this.key = key;
            this.cell = cell;
            this.number = number;
        }
    }

    /** What the proof knows about an operation. */
    public static final class Pending {
        final Operation operation;
        private final Key key;
        /** The invocation count, including this operation. */
        final long invokedAt;

        /**
         * For an executed write, the state that it found. {@code version} is the number of the version that it
         * produced.
         */
        @Nullable
        Cell found;

        long version;

        /** The next member of its ring: that of the pending reads, or one of {@link UnexecutedWrites}. */
        Pending next = this;

        /** For a pending read, the previous member of its ring. */
        Pending previous = this;

        boolean hasFailed;

        private Pending(Operation operation, Key key, long invokedAt) {
            this.operation = operation;
            this.key = key;
            this.invokedAt = invokedAt;
        }
    }

    /** Creates the proof for one of {@code groups} groups. */
    LinearizabilityProof(InitialRecords records, int groups) {
        this.spareVersions = Math.max(MIN_SPARE_VERSIONS_PER_GROUP, SPARE_VERSIONS / groups);
        this.model = new KeyValueModel(records);
    }

    /** Replaces the proof's own table of operations, before the first event. */
    void shareOperations(OperationLookup shared) {
        lookup = shared;
    }

    /** Returns whether the history so far is proven linearizable. Once false, it stays false. */
    boolean holds() {
        return holds;
    }

    long invocations() {
        return invocations;
    }

    long responses() {
        return responses;
    }

    /** Returns the number of reads that {@link StaleReads} would examine. */
    long reads() {
        return reads;
    }

    /** Returns the number of pending operations and superseded versions in memory. */
    int retained() {
        return pending + unexecuted + superseded.size();
    }

    /** Abandons the proof and frees its memory. */
    void giveUp() {
        holds = false;
        keys.clear();
        lookup = OperationLookup.withOwnTable();
        oldestRead = null;
        pending = 0;
        unexecuted = 0;
        superseded.clear();
    }

    void observe(long timeNanos, int node, ClientEvent event) {
        if (!holds) {
            return;
        }
        TrackedOperation operation = lookup.follow(timeNanos, node, event);
        // The proof relies on event order, but linearizability is defined by timestamps, so the two must agree.
        boolean isExplained = timeNanos >= lastNanos
                && operation != null
                && (event instanceof ClientEvent.Invoked ? invoke(operation) : complete(operation.inProof, event));
        lastNanos = timeNanos;
        if (!isExplained) {
            giveUp();
        }
    }

    /**
     * Applies the next write in the protocol's execution order. A write that was never invoked or was already reported
     * is ignored.
     */
    void executed(Operation operation) {
        Pending write = takeUnexecuted(operation);
        while (write != null && write.hasFailed) {
            write = takeUnexecuted(operation);
        }
        if (write == null) {
            return;
        }
        Key key = write.key;
        Cell found = key.latest.cell;
        Cell left = Objects.requireNonNull(model.step(found, operation, null));
        if (!left.equals(found)) {
            key.latest.next = new Version(key, left, key.latest.number + 1);
            key.latest = key.latest.next;
        }
        write.found = found;
        write.version = key.latest.number;
    }

    private boolean invoke(TrackedOperation invoked) {
        if (invoked.isDuplicate || !(invoked.request instanceof KeyValueOperation operation)) {
            return false;
        }
        Key key = keys.get(operation.key());
        if (key == null) {
            key = new Key(model.initial(operation.key()));
            keys.put(operation.key(), key);
        }
        Pending begun = new Pending(operation, key, ++invocations);
        invoked.inProof = begun;
        pending++;
        if (invoked.isReadOnly) {
            addRead(begun);
        } else {
            key.isAppended |= operation instanceof KeyValueOperation.Append;
            key.unexecuted.add(begun);
            unexecuted++;
        }
        return true;
    }

    private void addRead(Pending read) {
        read.key.pendingReads++;
        if (oldestRead == null) {
            oldestRead = read;
        } else {
            read.next = oldestRead;
            read.previous = oldestRead.previous;
            read.previous.next = read;
            oldestRead.previous = read;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void removeRead(Pending read) {
        read.key.pendingReads--;
        if (read == oldestRead) {
            oldestRead = read.next == read ? null : read.next;
        }
        read.previous.next = read.next;
        read.next.previous = read.previous;
        // garbage in the old generation must not keep later reads alive
        read.next = read;
        read.previous = read;
    }

    /** Removes and returns the oldest unexecuted write of this object. */
    private @Nullable Pending takeUnexecuted(Operation operation) {
        Key key = operation instanceof KeyValueOperation keyed ? keys.get(keyed.key()) : null;
        Pending write = key == null ? null : key.unexecuted.take(operation);
        unexecuted -= write == null ? 0 : 1;
        return write;
    }

    private boolean complete(@Nullable Pending ended, ClientEvent event) {
        if (ended == null) {
            return false;
        }
        boolean isRead = ended.operation.isReadOnly();
        pending--;
        if (isRead) {
            removeRead(ended);
        }
        if (event instanceof ClientEvent.Succeeded succeeded) {
            responses++;
            return isRead ? explainsRead(ended, succeeded.outcome()) : explainsWrite(ended, succeeded.outcome());
        }
        ended.hasFailed = event instanceof ClientEvent.Failed;
        return !ended.hasFailed || ended.found == null;
    }

    private boolean explainsWrite(Pending write, Outcome outcome) {
        if (write.found == null || model.step(write.found, write.operation, outcome) == null) {
            return false;
        }
        while (write.key.visible.number < write.version) {
            advance(write.key);
        }
        return true;
    }

    /** Matches a read to the earliest version that fits, which constrains later reads the least. */
    private boolean explainsRead(Pending read, Outcome outcome) {
        Key key = read.key;
        reads += key.isAppended ? 0 : 1;
        if (fits(key.visible, read, outcome)) {
            return true;
        }
        Version past = key.superseded == null ? null : key.superseded.get(outcome.value());
        if (past != null && past.supersededAt >= read.invokedAt && fits(past, read, outcome)) {
            return true;
        }
        while (key.visible.next != null) {
            advance(key);
            if (fits(key.visible, read, outcome)) {
                return true;
            }
        }
        return false;
    }

    private boolean fits(Version version, Pending read, Outcome outcome) {
        return model.step(version.cell, read.operation, outcome) != null;
    }

    /** Makes the next version of a key visible. */
    private void advance(Key key) {
        Version old = key.visible;
        key.visible = Objects.requireNonNull(old.next);
        old.next = null;
        if (key.pendingReads == 0) {
            return;
        }
        old.supersededAt = invocations;
        if (key.superseded == null) {
            key.superseded = new HashMap<>(2);
        }
        key.superseded.put(old.cell.value(), old);
        superseded.add(old);
        forgetOldVersions();
    }

    private void forgetOldVersions() {
        long oldestInvokedAt = Objects.requireNonNull(oldestRead).invokedAt;
        long limit = spareVersions + (long) VERSIONS_PER_PENDING * pending;
        while (superseded.size() > limit || superseded.getFirst().supersededAt < oldestInvokedAt) {
            Version old = superseded.removeFirst();
            Map<@Nullable Value, Version> ofKey = Objects.requireNonNull(old.key.superseded);
            ofKey.remove(old.cell.value(), old);
            if (ofKey.isEmpty()) {
                old.key.superseded = null;
            }
        }
    }
}
