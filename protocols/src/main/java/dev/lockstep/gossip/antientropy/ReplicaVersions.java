package dev.lockstep.gossip.antientropy;

import dev.lockstep.protocol.Cluster;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** An observer's record of the version of each key on each replica. Keys are given by name or by their {@link KeyNumbers number}. */
abstract sealed class ReplicaVersions permits VersionMatrix, VersionRows {

    /** Up to this size, a matrix takes about as much memory as rows, and is faster. */
    private static final int MAX_MATRIX_REPLICAS = 9;

    private final KeyNumbers keys;

    ReplicaVersions(KeyNumbers keys) {
        this.keys = keys;
    }

    static ReplicaVersions of(Cluster cluster, KeyNumbers keys) {
        return cluster.replicas() <= MAX_MATRIX_REPLICAS
                ? new VersionMatrix(cluster, keys)
                : new VersionRows(cluster, keys);
    }

    /** Sets a version, or removes it if {@code version} is null, and returns the previous one. */
    final @Nullable Version put(int replica, String key, @Nullable Version version) {
        return put(replica, keys.number(key), version);
    }

    abstract @Nullable Version put(int replica, int key, @Nullable Version version);

    final @Nullable Version get(int replica, String key) {
        return get(replica, keys.find(key));
    }

    abstract @Nullable Version get(int replica, int key);

    /** Removes all versions of a replica. Does nothing for a client. */
    abstract void clear(int node);

    /** Returns whether any replica has an older version of the key than the given one. */
    final boolean hasOlder(String key, Version than) {
        return holders(keys.find(key), held -> held.compareTo(than) < 0) > 0;
    }

    /** Returns the number of replicas that have a matching version of a key. */
    abstract int holders(int key, Predicate<Version> matches);

    /** Returns the newest version that any replica has of a key. */
    abstract @Nullable Version newest(int key);
}
