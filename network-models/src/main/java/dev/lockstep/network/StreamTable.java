package dev.lockstep.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Values by directed pair of nodes. A partition affects a quadratic number of streams, so those of one node are found
 * without visiting them all.
 */
final class StreamTable<V> {

    private final Map<Integer, Map<Integer, V>> bySender = new TreeMap<>();

    @Nullable
    V get(int from, int to) {
        Map<Integer, V> row = bySender.get(from);
        return row == null ? null : row.get(to);
    }

    void put(int from, int to, V value) {
        bySender.computeIfAbsent(from, first -> new TreeMap<>()).put(to, value);
    }

    @Nullable
    V remove(int from, int to) {
        Map<Integer, V> row = bySender.get(from);
        if (row == null) {
            return null;
        }
        V removed = row.remove(to);
        if (row.isEmpty()) {
            bySender.remove(from);
        }
        return removed;
    }

    /** Returns the values of the streams from or to a node, ordered by sender and then by receiver. */
    List<V> involving(int node) {
        List<V> values = new ArrayList<>();
        bySender.forEach((from, row) -> {
            if (from == node) {
                values.addAll(row.values());
            } else if (row.containsKey(node)) {
                values.add(row.get(node));
            }
        });
        return values;
    }
}
