package dev.lockstep.gossip.antientropy;

import dev.lockstep.protocol.Cluster;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The versions of a small cluster, with one cell for each key and replica. The cells of a key are adjacent. */
final class VersionMatrix extends ReplicaVersions {

    private final int replicas;
    private @Nullable Version[] cells = {};

    VersionMatrix(Cluster cluster, KeyNumbers keys) {
        super(keys);
        replicas = cluster.replicas();
    }

    @Override
    @Nullable
    Version put(int replica, int key, @Nullable Version version) {
        int cell = cellOf(replica, key);
        if (cell >= cells.length) {
            if (version == null) {
                return null;
            }
            cells = Arrays.copyOf(cells, cell + cell / 2 + replicas);
        }
        Version previous = cells[cell];
        cells[cell] = version;
        return previous;
    }

    @Override
    @Nullable
    Version get(int replica, int key) {
        int cell = cellOf(replica, key);
        return key == KeyNumbers.ABSENT || cell >= cells.length ? null : cells[cell];
    }

    @Override
    void clear(int node) {
        for (int cell = node; node < replicas && cell < cells.length; cell += replicas) {
            cells[cell] = null;
        }
    }

    @Override
    int holders(int key, Predicate<Version> matches) {
        int holders = 0;
        for (int replica = 0; replica < replicas; replica++) {
            Version held = get(replica, key);
            holders += held != null && matches.test(held) ? 1 : 0;
        }
        return holders;
    }

    @Override
    @Nullable
    Version newest(int key) {
        Version newest = null;
        for (int replica = 0; replica < replicas; replica++) {
            Version held = get(replica, key);
            newest = newest == null || (held != null && held.compareTo(newest) > 0) ? held : newest;
        }
        return newest;
    }

    private int cellOf(int replica, int key) {
        return key * replicas + Objects.checkIndex(replica, replicas);
    }
}
