package dev.lockstep.gossip.antientropy;

import dev.lockstep.check.Examined;
import dev.lockstep.check.Invariant;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.protocol.Cluster;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checks that a replica restarts with a map that it has had since its last completed sync began, unless a fault destroyed synced
 * data. Maps are compared by digest.
 */
final class KeepsSyncedData implements Invariant {
    private final Replica[] replicas;
    private long restarts;

    private static final class Replica {
        /** The digests since the last synced one, oldest first. Empty if nothing is known about the disk. */
        final List<Long> digests = new ArrayList<>();

        int syncingIndex;
        long optionsHash;
        boolean hasLog;
        boolean isStarting;

        boolean isByzantine;
    }

    KeepsSyncedData(Cluster cluster) {
        replicas = new Replica[cluster.replicas()];
        Arrays.setAll(replicas, id -> new Replica());
    }

    @Override
    public String name() {
        return "keeps-synced-data";
    }

    @Override
    public Examined examined() {
        return Examined.of(restarts, "restarts from a log");
    }

    @Override
    public List<Class<? extends ProtocolEvent>> interests() {
        return List.of(AntiEntropyEvent.DigestChanged.class, LogEvent.class, NodeLifecycle.class);
    }

    @Override
    public void observe(long timeNanos, int node, ProtocolEvent event) {
        if (node < 0 || node >= replicas.length || replicas[node].isByzantine) {
            return;
        }
        Replica replica = replicas[node];
        if (event instanceof AntiEntropyEvent.DigestChanged changed) {
            onDigest(node, replica, changed.digest());
        } else if (event instanceof LogEvent.SyncBegun) {
            replica.syncingIndex = replica.digests.size() - 1;
        } else if (event instanceof LogEvent.SyncEnded) {
            replica.digests.subList(0, replica.syncingIndex).clear();
            replica.syncingIndex = 0;
        } else if (event instanceof LogEvent.Recovered recovered) {
            if (recovered.optionsHash() != replica.optionsHash) {
                replica.digests.clear();
            }
            replica.optionsHash = recovered.optionsHash();
            replica.hasLog = true;
            replica.isStarting = true;
        } else if (event instanceof NodeLifecycle.Crashed) {
            replica.hasLog = false;

        } else if (event instanceof NodeLifecycle.Compromised) {
            replica.isByzantine = true;
        }
        if (NodeLifecycle.losesSyncedData(event)) {
            replica.digests.clear();
        }
    }

    private void onDigest(int node, Replica replica, long digest) {
        if (!replica.hasLog) {
            replica.digests.clear();
            return;
        }
        if (replica.isStarting && !replica.digests.isEmpty()) {
            restarts++;
            if (!replica.digests.contains(digest)) {
                throw violation("node " + node + " restarted with neither the map that it had synced nor a later one")
                        .rule("synced-data-lost")
                        .nodes(node);
            }
        }
        replica.isStarting = false;

        replica.digests.add(digest);
    }
}
