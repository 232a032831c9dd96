package dev.lockstep.check;

import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The value behind each hash at the latest log indexes, and the node that reported it first. An invariant that compares
 * hashes uses this to describe a violation, never to decide one, because old reports are evicted.
 *
 * <p>The first report of an index is in a ring buffer, so adding allocates only while the buffer grows or when nodes
 * disagree.
 *
 * @param <V> the type of the values
 */
@Internal
public final class FirstReports<V> {

    /** Small, because each of thousands of groups has its own. */
    static final int CAPACITY = 512;

    private static final int MAX_ALTERNATIVES_PER_INDEX = 16;

    /** The index in each slot, or 0 if the slot is empty. */
    private long[] indexes = {};

    private long[] hashes = {};
    private int[] nodes = {};
    private Object[] values = {};

    /** The reports whose hash differs from that of the first one, by index. */
    private final TreeMap<Long, List<Report<V>>> alternatives = new TreeMap<>();

    /**
     * A value, its hash, and the first node that reported it at an index.
     *
     * @param <V> the type of the value
     */
    public record Report<V>(long index, long hash, int node, V value) {}

    /** Creates an empty table. */
    public FirstReports() {}

    /** Records a report, unless its hash is known at that index or the index has been evicted. Indexes start at 1. */
    public void add(long index, long hash, int node, V value) {
        int slot = slot(index);
        if (slot >= indexes.length) {
            grow(Math.max(4, 2 * Integer.highestOneBit(slot)));
        }
        if (indexes[slot] < index) {
            if (!alternatives.isEmpty()) {
                alternatives.remove(indexes[slot]);
            }
            indexes[slot] = index;
            hashes[slot] = hash;
            nodes[slot] = node;
            values[slot] = value;
        } else if (indexes[slot] == index && hashes[slot] != hash) {
            addAlternative(new Report<>(index, hash, node, value));
        }
    }

    /** Returns the retained reports of an index, oldest first. */
    @SuppressWarnings("unchecked") // only add stores values
    public List<Report<V>> at(long index) {
        int slot = slot(index);
        List<Report<V>> reports = new ArrayList<>();
        if (index > 0 && slot < indexes.length && indexes[slot] == index) {
            reports.add(new Report<>(index, hashes[slot], nodes[slot], (V) values[slot]));
            reports.addAll(alternatives.getOrDefault(index, List.of()));
        }
        return reports;
    }

    /** Returns the first report of a hash at an index, if it is retained. */
    public Optional<Report<V>> find(long index, long hash) {
        return at(index).stream().filter(report -> report.hash == hash).findFirst();
    }

    private void addAlternative(Report<V> report) {
        List<Report<V>> known = alternatives.computeIfAbsent(report.index, _ -> new ArrayList<>(1));
        for (Report<V> other : known) {
            if (other.hash == report.hash) {
                return;
            }
        }
        if (known.size() == MAX_ALTERNATIVES_PER_INDEX) {
            known.remove(0);
        }
        known.add(report);
    }

    private void grow(int length) {
        indexes = Arrays.copyOf(indexes, length);
        hashes = Arrays.copyOf(hashes, length);
        nodes = Arrays.copyOf(nodes, length);
        values = Arrays.copyOf(values, length);
    }

    private static int slot(long index) {
        return (int) index & (CAPACITY - 1);
    }
}
