package dev.lockstep.workload;

import dev.lockstep.node.ContentHash;
import dev.lockstep.protocol.InitialRecords;
import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.KeyValueOperation.Append;
import dev.lockstep.protocol.KeyValueOperation.CompareAndSet;
import dev.lockstep.protocol.KeyValueOperation.Delete;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.KeyValueOperation.Put;
import dev.lockstep.protocol.Value;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Mix;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Generates the operations of a workload. The kind, key and value of an operation are functions of (seed, client,
 * per-client index), so adding or removing a client does not change the operations of the others. Every written value
 * is unique within the run.
 *
 * <p>Two things depend on call order: the expected value of a compare-and-set, which is the last value generated for
 * its key, and the latest key, which changes with each insert.
 */
final class OperationSource {

    private static final long KIND = ContentHash.hash("workload kind");
    private static final long KEY = ContentHash.hash("workload key");
    private static final long SIZE = ContentHash.hash("workload value size");

    /** The tombstone recorded as the last write of a deleted key. */
    private static final Value DELETED = Value.of("");

    private final long seed;
    private final InitialRecords records;
    private final OperationMix mix;
    private final KeyPicker picker;
    private final int groups;
    private final boolean tracksWrites;
    private @Nullable String[] names;
    private @Nullable Value[] lastWritten;
    /** The last value written to each key of a trace; null if the trace has no compare-and-set. */
    private final @Nullable SortedMap<String, Value> lastTraced;

    /** Creates a source for several groups. Keys are assigned to the groups round-robin. */
    OperationSource(long seed, OperationMix mix, int groups, InitialRecords records) {
        this(seed, mix, false, groups, records);
    }

    /**
     * Creates a source for a trace.
     *
     * @param hasCompareAndSet whether the trace contains a compare-and-set
     */
    OperationSource(long seed, OperationMix mix, boolean hasCompareAndSet, InitialRecords records) {
        this(seed, mix, hasCompareAndSet, 1, records);
    }

    private OperationSource(long seed, OperationMix mix, boolean hasCompareAndSet, int groups, InitialRecords records) {
        this.records = records;
        this.groups = groups;
        this.seed = seed;
        this.mix = mix;
        this.picker = new KeyPicker(mix.keys());
        this.tracksWrites = mix.writes().compareAndSet() > 0;
        // The arrays are sized for the keys of all groups, so they never grow while groups use them concurrently.
        int keys = mix.keys().count() + groups - 1;
        this.names = new String[keys];
        this.lastWritten = new Value[tracksWrites ? keys : 0];
        this.lastTraced = hasCompareAndSet ? new TreeMap<>() : null;
    }

    /**
     * Generates one operation.
     *
     * @param client the zero-based client index
     * @param index the zero-based index of the operation at that client
     * @param row the fields that are already specified; the others are sampled
     */
    KeyValueOperation operation(int client, long index, TraceRow row) {
        if (row.kind() != null) {
            return traced(row.kind(), key(client, index, row), client, index, row);
        }
        double kind = Draws.unit(draw(KIND, client, index));
        if (kind < mix.readShare()) {
            return new Get(key(client, index, row));
        }
        // Rescale the part of the unit interval above the reads to the total weight of the writes.
        double write =
                (kind - mix.readShare()) / (1 - mix.readShare()) * mix.writes().total();
        return row.key() == null ? write(write, client, index, row) : new Put(row.key(), value(client, index, row));
    }

    private KeyValueOperation traced(TraceRow.Kind kind, String key, int client, long index, TraceRow row) {
        return switch (kind) {
            case GET -> new Get(key);
            case PUT -> new Put(key, trace(key, value(client, index, row)));
            case APPEND -> new Append(key, value(client, index, row));
            case DELETE -> {
                trace(key, DELETED);
                yield new Delete(key);
            }
            case CAS -> {
                Value expected = expected(key, lastTraced == null ? null : lastTraced.get(key));
                yield new CompareAndSet(key, expected, trace(key, value(client, index, row)));
            }
        };
    }

    /** Returns the value that a compare-and-set expects, given the last write to its key or null if there was none. */
    private @Nullable Value expected(String key, @Nullable Value written) {
        if (written == null) {
            return records.valueOf(key);
        }
        return written.equals(DELETED) ? null : written;
    }

    private Value trace(String key, Value value) {
        if (lastTraced != null) {
            lastTraced.put(key, value);
        }
        return value;
    }

    private KeyValueOperation write(double write, int client, long index, TraceRow row) {
        WriteMix writes = mix.writes();
        double compareFrom = writes.put() + writes.append();
        double deleteFrom = compareFrom + writes.compareAndSet();
        double insertFrom = deleteFrom + writes.delete();
        if (write >= insertFrom && writes.insert() > 0) {
            Value inserted = value(client, index, row);
            int key = picker.insert();
            recordWrite(key, inserted);
            return new Put(name(key), inserted);
        }
        int key = pick(client, index);
        if (write >= deleteFrom && writes.delete() > 0) {
            recordWrite(key, DELETED);
            return new Delete(name(key));
        }
        Value value = value(client, index, row);
        if (write < writes.put()) {
            recordWrite(key, value);
            return new Put(name(key), value);
        } else if (write < compareFrom) {
            return new Append(name(key), value);
        }
        Value expected = expected(name(key), key < lastWritten.length ? lastWritten[key] : null);
        recordWrite(key, value);
        return new CompareAndSet(name(key), expected, value);
    }

    private Value value(int client, long index, TraceRow row) {
        String text = client + "-" + index + ";";
        int sizeBytes = row.valueBytes() == TraceRow.SAMPLED
                ? mix.valueSize().sampleBytes(draw(SIZE, client, index))
                : row.valueBytes();
        return new Value(text, Math.max(text.length(), sizeBytes));
    }

    private String key(int client, long index, TraceRow row) {
        return row.key() == null ? name(pick(client, index)) : row.key();
    }

    private int pick(int client, long index) {
        int key = picker.pick(draw(KEY, client, index));
        return groups == 1 ? key : key / groups * groups + client % groups;
    }

    private String name(int key) {
        if (key >= names.length) {
            names = Arrays.copyOf(names, Math.max(key + 1, names.length * 2));
        }
        String name = names[key];
        if (name == null) {
            name = "k" + key;
            names[key] = name;
        }
        return name;
    }

    private void recordWrite(int key, Value value) {
        if (!tracksWrites) {
            return;
        }
        if (key >= lastWritten.length) {
            lastWritten = Arrays.copyOf(lastWritten, Math.max(key + 1, lastWritten.length * 2));
        }
        lastWritten[key] = value;
    }

    private long draw(long purpose, int client, long index) {
        return Mix.key(seed, purpose, client, index, 0);
    }
}
