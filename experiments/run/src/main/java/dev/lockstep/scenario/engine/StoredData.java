package dev.lockstep.scenario.engine;

import dev.lockstep.protocol.KeyValueOperation;
import dev.lockstep.protocol.Operation;
import java.util.HashMap;
import java.util.Map;

/**
 * A generous estimate of the heap that a correct server may need for the data of a workload. It grows with new keys and
 * appends, and not with overwrites. Not thread-safe.
 */
final class StoredData {
    private static final long BYTES_PER_KEY = 1024;

    /** A value may be held both decoded and serialized. */
    private static final int COPIES = 2;

    /** An append may write the whole value, and a server may cache recent writes. ZooKeeper keeps this many. */
    private static final int CACHED_WRITES = 500;

    private final Map<String, Long> bytesByKey = new HashMap<>();
    private final long[] cached = new long[CACHED_WRITES];
    private int nextCached;
    private long dataBytes;

    /** Counts an invoked operation, because one that does not succeed may still take effect. */
    void add(Operation operation) {
        if (operation.isReadOnly()) {
            return;
        }
        if (!(operation instanceof KeyValueOperation write)) {
            dataBytes += operation.sizeBytes();
            return;
        }
        long before = bytesByKey.getOrDefault(write.key(), 0L);
        boolean isAppend = write instanceof KeyValueOperation.Append;
        long after = isAppend ? before + write.sizeBytes() : write.sizeBytes();
        bytesByKey.put(write.key(), after);
        dataBytes += after - before;
        if (isAppend) {
            dataBytes += after - cached[nextCached];
            cached[nextCached] = after;
            nextCached = (nextCached + 1) % CACHED_WRITES;
        }
    }

    long bytes() {
        return BYTES_PER_KEY * bytesByKey.size() + COPIES * dataBytes;
    }
}
