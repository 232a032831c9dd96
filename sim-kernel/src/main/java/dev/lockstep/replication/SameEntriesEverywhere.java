package dev.lockstep.replication;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.EntryDescription;
import dev.lockstep.protocol.RecentInvocations;
import dev.lockstep.replication.ReplicaEvent.Applied;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * All state machines apply the same entries at the same indexes, in order and once per incarnation (Raft, §5.4.3: state machine
 * safety). An index that no server applies belongs to the library; one that only some servers apply is a violation.
 */
final class SameEntriesEverywhere implements Invariant {

    private static final long EMPTY = -1;

    /** The first report of an index, by a node that applied nothing between {@code previous} and that index. */
    private record Entry(Applied applied, @Nullable ReadOrRetry readOrRetry, int node, long previous) {}

    private final TreeMap<Long, Entry> entries = new TreeMap<>();
    private final TreeMap<Integer, Long> positions = new TreeMap<>();
    private final TreeMap<Integer, ReadOrRetry> announced = new TreeMap<>();
    private final RecentInvocations invocations = new RecentInvocations();
    private long appliedEntries;

    @Override
    public String name() {
        return "same-entries-everywhere";
    }

    @Override
    public Examined examined() {
        return Examined.of(appliedEntries, "applied entries");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof Applied applied) {
            onApplied(node, applied);
        } else if (event instanceof ReadOrRetry next) {
            announced.put(node, next);
        } else if (event instanceof ClientEvent.Invoked invoked) {
            invocations.add(node, invoked);
        } else if (event instanceof ReplicaEvent.SnapshotInstalled installed) {
            long previous = advance(node, installed.index());
            if (installed.index() < previous) {
                throw outOfOrder(node, "installed a snapshot of", installed.index(), previous);
            }
        } else if (event instanceof NodeLifecycle.Started || event instanceof ReplicaEvent.Restarted) {
            positions.remove(node);
            announced.remove(node);
        }
    }

    private void onApplied(int node, Applied applied) {
        appliedEntries++;
        long index = applied.index();
        long previous = advance(node, index);
        Entry entry = new Entry(applied, announced.remove(node), node, previous);
        Entry first = entries.putIfAbsent(index, entry);
        if (first != null && first.applied().hash() != applied.hash()) {
            throw different(entry, first);
        }
        if (index <= previous) {
            throw outOfOrder(node, "applied", index, previous);
        }
        Map.Entry<Long, Entry> lower = entries.lowerEntry(index);
        if (lower != null && lower.getKey() > previous) {
            throw skipped(node, lower.getValue());
        }
        Map.Entry<Long, Entry> higher = first == null ? entries.higherEntry(index) : null;
        if (higher != null && higher.getValue().previous() < index) {
            throw skipped(higher.getValue().node(), entry);
        }
    }

    /** Moves the node to an index and returns its previous position. */
    private long advance(int node, long index) {
        Long previous = positions.put(node, index);
        return previous == null ? EMPTY : previous;
    }

    private InvariantViolation outOfOrder(int node, String verb, long index, long previous) {
        return violation("node " + node + " " + verb + " index " + index + " after " + previous)
                .rule("out-of-order")
                .nodes(node)
                .index(index, previous);
    }

    private InvariantViolation different(Entry entry, Entry first) {
        long index = entry.applied().index();
        EntryDescription actual = describe(entry);
        EntryDescription expected = describe(first);
        String other = actual.equals(expected) ? "one with a different encoding or result" : expected.text();
        return violation("node " + entry.node() + " applied " + actual + " at index " + index + ", where node "
                        + first.node() + " had applied " + other)
                .rule("different-entry")
                .nodes(entry.node(), first.node())
                .index(index)
                .operation(actual.ids())
                .operation(expected.ids());
    }

    private InvariantViolation skipped(int node, Entry entry) {
        long index = entry.applied().index();
        EntryDescription command = describe(entry);
        return violation("node " + node + " skipped index " + index + ", where node " + entry.node() + " applied "
                        + command)
                .rule("skipped-entry")
                .nodes(node, entry.node())
                .index(index)
                .operation(command.ids());
    }

    private EntryDescription describe(Entry entry) {
        ReadOrRetry readOrRetry = entry.readOrRetry();
        if (entry.applied().operationId() != Applied.NO_OPERATION) {
            return invocations.describe(entry.applied().operationId());
        } else if (readOrRetry != null) {
            EntryDescription command = invocations.describe(readOrRetry.operationId());
            return readOrRetry.isRead() ? command : command.withText("a deduplicated retry of " + command);
        }
        return entry.applied().hash() == 0
                ? EntryDescription.NO_OP
                : EntryDescription.of("an entry that executes no write");
    }
}
