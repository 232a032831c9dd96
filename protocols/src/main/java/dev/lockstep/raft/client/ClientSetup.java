package dev.lockstep.raft.client;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Failover;
import dev.lockstep.raft.RaftOptions;

/**
 * What the parts of one client have in common.
 *
 * @param failover the usable servers, and the one that gets the commands: the presumed leader, or the member in use
 * @param isLegacy whether the run is of a revision before 7. Each part then has its own {@code failover}, only an
 *     {@link AtMostOnceChannel} records failures in it, and a handshake is repeated in every search interval
 */
record ClientSetup(RaftOptions options, Cluster cluster, Failover failover, boolean isLegacy) {

    int servers() {
        return cluster.replicas();
    }

    /** Suspects a server that has been silent for a retry timeout, so that no other part waits for it again. */
    void onSilent(int server) {
        if (!isLegacy) {
            failover.suspect(server);
        }
    }
}
