package dev.lockstep.gossip.antientropy;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.time.Duration;
import java.util.Arrays;

/**
 * Checks that a replica reverts to an older version of a key only after its death certificate for that key has expired,
 * including the dormant phase at a retention site. {@code versions-advance} covers certificates that never expire.
 */
final class DeletionsHold implements Invariant {
    private final Certificates retention;
    private final StoredVersions versions;

    /** For each replica, the latest local clock time at which it expired certificates. */
    private final long[] expiredNanos;

    private long updates;

    DeletionsHold(Certificates retention, Cluster cluster, StoredVersions versions) {
        this.retention = retention;
        this.versions = versions;
        this.expiredNanos = new long[cluster.replicas()];
        Arrays.fill(expiredNanos, Long.MIN_VALUE);
    }

    @Override
    public String name() {
        return "deletions-hold";
    }

    @Override
    public Examined examined() {
        return Examined.of(updates, "updates");
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (event instanceof AntiEntropyEvent.Stored stored) {
            updates++;
            store(node, stored);
        } else if (event instanceof CertificatesExpired expired) {
            expiredNanos[node] = Math.max(expiredNanos[node], expired.clockNanos());
        } else if (event instanceof NodeLifecycle.Crashed && node < expiredNanos.length) {
            versions.crash(node);
            expiredNanos[node] = Long.MIN_VALUE;
        }
    }

    private void store(int node, AntiEntropyEvent.Stored stored) {
        String key = stored.key();
        Version before = versions.store(node, stored);
        boolean wasDeleted = versions.replacedCertificate();
        if (before == null || before.compareTo(stored.version()) <= 0) {
            return;
        }
        if (!wasDeleted || !mayHaveExpired(node, new Entry(key, before, null))) {
            throw violation("node " + node + " replaced " + (wasDeleted ? "the unexpired death certificate " : "")
                            + before + " of key " + key + " by the older " + stored.version())
                    .rule(wasDeleted ? "resurrected" : "older-version")
                    .nodes(node)
                    .key(key);
        }
    }

    private boolean mayHaveExpired(int node, Entry certificate) {
        Duration life = retention.isRetentionSite(certificate, node, expiredNanos.length)
                ? retention.lifetime().plus(retention.dormantLifetime())
                : retention.lifetime();
        return certificate.version().timeNanos() + life.toNanos() <= expiredNanos[node];
    }
}
