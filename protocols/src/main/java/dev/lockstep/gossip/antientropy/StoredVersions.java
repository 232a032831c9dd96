package dev.lockstep.gossip.antientropy;

import dev.lockstep.protocol.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * One invariant's view of what each replica has stored. The invariants of a run {@linkplain #share share} the data: the
 * first to report a change applies it, so none depends on another being run.
 */
final class StoredVersions {

    private final Cluster cluster;
    private Data data;

    /** The number of changes that were reported to this view. */
    private long changes;

    private static final class Data {
        final KeyNumbers keys = new KeyNumbers();
        final ReplicaVersions versions;
        final ReplicaVersions certificates;
        long changes;

        @Nullable
        Version replaced;

        boolean replacedCertificate;

        Data(Cluster cluster) {
            versions = ReplicaVersions.of(cluster, keys);
            certificates = ReplicaVersions.of(cluster, keys);
        }
    }

    StoredVersions(Cluster cluster) {
        this(cluster, new Data(cluster));
    }

    private StoredVersions(Cluster cluster, Data data) {
        this.cluster = cluster;
        this.data = data;
    }

    /** Returns a view for another invariant that observes the same events. */
    StoredVersions share() {
        return new StoredVersions(cluster, data);
    }

    /** Records an update, and returns the version of the value or certificate that it replaced. */
    @Nullable
    Version store(int replica, AntiEntropyEvent.Stored stored) {
        if (isFirstToReport()) {
            data.replaced = data.versions.put(replica, stored.key(), stored.version());
            data.replacedCertificate =
                    data.certificates.put(replica, stored.key(), stored.isCertificate() ? stored.version() : null)
                            != null;
        }
        return data.replaced;
    }

    /** Returns whether the latest update replaced a death certificate. */
    boolean replacedCertificate() {
        return data.replacedCertificate;
    }

    /** Records a crash, in which a replica loses its entries. Does nothing for a client. */
    void crash(int node) {
        if (cluster.isReplica(node) && isFirstToReport()) {
            data.versions.clear(node);
            data.certificates.clear(node);
        }
    }

    /** Returns the version of a replica's value, or null if the key is absent or deleted. */
    @Nullable
    Version ofValue(int replica, String key) {
        requireCurrent(changes);
        return data.certificates.get(replica, key) == null ? data.versions.get(replica, key) : null;
    }

    /** Returns the number of a key for which this view has recorded an update. Numbers begin at 0 and do not change. */
    int numberOf(String key) {
        return data.keys.find(key);
    }

    private boolean isFirstToReport() {
        requireCurrent(changes + 1);
        boolean isFirst = ++changes > data.changes;
        data.changes = changes;
        return isFirst;
    }

    /** Ensures that the data is not ahead. An invariant that begins after the others, as on a recorded run, gets its own. */
    private void requireCurrent(long maxChanges) {
        if (data.changes > maxChanges) {
            if (changes > 0) {
                throw new IllegalStateException(
                        "the invariants of a gossip store must all receive an event before any receives the next");
            }
            data = new Data(cluster);
        }
    }
}
