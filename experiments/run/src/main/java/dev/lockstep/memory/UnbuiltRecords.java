package dev.lockstep.memory;

import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.Value;
import java.util.BitSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The preloaded records that a simulated node holds only as numbers. Each counts once, with the size of a written record. */
final class UnbuiltRecords {

    /** The key, the value's object, the leaf and its share of the branches, in the built-in store. */
    private static final int OVERHEAD_BYTES = 180;

    private final BitSet numbers = new BitSet();
    private InitialRecords records = InitialRecords.NONE;
    private @Nullable FieldSize path;

    void add(InitialRecords.Unbuilt part, FieldSize reachedAt) {
        if (path == null) {
            path = reachedAt.data();
            records = part.records();
        }
        part.forEachNumber(numbers::set);
    }

    /** Adds their size to the shortest path that reached one, after a traversal that reached these objects. */
    void count(HeapLayout layout, Set<Object> reached) {
        if (path == null) {
            return;
        }
        // a write builds the neighbours of its key, which an earlier snapshot still holds as numbers
        for (Object object : reached) {
            int number = object instanceof Value value ? records.numberOf(value) : -1;
            if (number >= 0) {
                numbers.clear(number);
            }
        }
        long count = numbers.cardinality();
        path.add(count * (OVERHEAD_BYTES + layout.arrayBytes(records.valueBytes())), count);
    }
}
