package dev.lockstep.gossip.antientropy;

import dev.lockstep.protocol.Cluster;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The versions of a large cluster. Replicas mostly agree, so each version that some replica
 * holds has one row, and a replica has one bit per row. The rows of a key form a linked list, the latest first. They are stored
 * in parallel arrays, which are small enough to stay in the processor's cache.
 */
final class VersionRows extends ReplicaVersions {

    /** The row that ends each list. Its version is null. */
    private static final int NONE = 0;

    private final BitSet[] rowsByReplica;
    private int[] firstRowByKey = {};

    private @Nullable Version[] versions = new Version[1];
    private int[] holderCounts = new int[1];
    private int[] nextRows = new int[1];
    private int firstFreeRow = NONE;

    VersionRows(Cluster cluster, KeyNumbers keys) {
        super(keys);
        rowsByReplica = new BitSet[cluster.replicas()];
        Arrays.setAll(rowsByReplica, replica -> new BitSet());
    }

    @Override
    @Nullable
    Version put(int replica, int key, @Nullable Version version) {
        Version previous = remove(replica, key);
        if (version != null) {
            int row = rowOf(key, version);
            holderCounts[row]++;
            rowsByReplica[replica].set(row);
        }
        return previous;
    }

    @Override
    @Nullable
    Version get(int replica, int key) {
        return versions[heldRow(replica, key)];
    }

    @Override
    void clear(int node) {
        if (node < rowsByReplica.length) {
            for (int key = 0; !rowsByReplica[node].isEmpty(); key++) {
                remove(node, key);
            }
        }
    }

    @Override
    int holders(int key, Predicate<Version> matches) {
        int holders = 0;
        for (int row = firstRow(key); row != NONE; row = nextRows[row]) {
            holders += matches.test(Objects.requireNonNull(versions[row])) ? holderCounts[row] : 0;
        }
        return holders;
    }

    @Override
    @Nullable
    Version newest(int key) {
        Version newest = null;
        for (int row = firstRow(key); row != NONE; row = nextRows[row]) {
            Version held = Objects.requireNonNull(versions[row]);
            newest = newest == null || held.compareTo(newest) > 0 ? held : newest;
        }
        return newest;
    }

    private int firstRow(int key) {
        return key == KeyNumbers.ABSENT || key >= firstRowByKey.length ? NONE : firstRowByKey[key];
    }

    private int heldRow(int replica, int key) {
        int row = firstRow(key);
        while (row != NONE && !rowsByReplica[replica].get(row)) {
            row = nextRows[row];
        }
        return row;
    }

    private @Nullable Version remove(int replica, int key) {
        int row = heldRow(replica, key);
        Version version = versions[row];
        if (row != NONE) {
            rowsByReplica[replica].clear(row);
            if (--holderCounts[row] == 0) {
                freeRow(key, row);
            }
        }
        return version;
    }

    private int rowOf(int key, Version version) {
        for (int row = firstRow(key); row != NONE; row = nextRows[row]) {
            if (Objects.equals(version, versions[row])) {
                return row;
            }
        }
        return addRow(key, version);
    }

    private int addRow(int key, Version version) {
        if (key >= firstRowByKey.length) {
            firstRowByKey = Arrays.copyOf(firstRowByKey, 2 * key + 1);
        }
        if (firstFreeRow == NONE) {
            grow();
        }
        int row = firstFreeRow;
        firstFreeRow = nextRows[row];
        versions[row] = version;
        nextRows[row] = firstRowByKey[key];
        firstRowByKey[key] = row;
        return row;
    }

    private void freeRow(int key, int row) {
        int before = firstRowByKey[key];
        if (before == row) {
            firstRowByKey[key] = nextRows[row];
        } else {
            while (nextRows[before] != row) {
                before = nextRows[before];
            }
            nextRows[before] = nextRows[row];
        }
        nextRows[row] = firstFreeRow;
        firstFreeRow = row;
    }

    private void grow() {
        firstFreeRow = versions.length;
        versions = Arrays.copyOf(versions, 2 * versions.length);
        holderCounts = Arrays.copyOf(holderCounts, versions.length);
        nextRows = Arrays.copyOf(nextRows, versions.length);
        for (int row = firstFreeRow; row < versions.length - 1; row++) {
            nextRows[row] = row + 1;
        }
    }
}
