package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.PendingWork;
import dev.lockstep.protocol.Cluster;
import org.jspecify.annotations.Nullable;

/** The two directions of each NIC of limited bandwidth. The replicas on a machine share one, and each client has its own. */
final class Nics {

    private final Cluster cluster;
    private final long headerBytes;
    private final RateLimit[] outbound;
    private final SharedLink[] inbound;

    /** The part of its NIC's outbound work that each node caused. */
    private final long[] sentNanos;

    private @Nullable PendingWork pending;

    Nics(Bandwidth bandwidth, Cluster cluster) {
        this.cluster = cluster;
        this.headerBytes = bandwidth.header().bytes();
        this.outbound = new RateLimit[count(cluster)];
        this.inbound = new SharedLink[outbound.length];
        this.sentNanos = new long[cluster.size()];
        for (int nic = 0; nic < outbound.length; nic++) {
            outbound[nic] = new RateLimit(bandwidth.rate(), bandwidth.queue().bytes(), Integer.MAX_VALUE);
            inbound[nic] = new SharedLink(bandwidth.rate(), bandwidth.queue());
        }
    }

    static int count(Cluster cluster) {
        return cluster.machines() + cluster.clients();
    }

    /** Returns the index of a node's NIC. That of a machine is the machine's id. */
    static int indexOf(int node, Cluster cluster) {
        return cluster.isReplica(node) ? cluster.machineOf(node) : cluster.machines() + node - cluster.replicas();
    }

    RateLimit outboundOf(int node) {
        return outbound[indexOf(node, cluster)];
    }

    SharedLink inboundOf(int node) {
        return inbound[indexOf(node, cluster)];
    }

    PendingWork follow() {
        if (pending == null) {
            pending = new PendingWork();
        }
        return pending;
    }

    /** Returns the total time that a node has reserved for sending. */
    long sentNanos(int node) {
        return sentNanos[node];
    }

    /** Reserves the next turn of a node's NIC, and returns when it ends. */
    long reserve(int node, long bytes, long nowNanos) {
        RateLimit nic = outboundOf(node);
        long nanos = nic.transmissionNanos(bytes);
        long endNanos = nic.reserve(bytes, nowNanos);
        sentNanos[node] += nanos;
        if (pending != null) {
            pending.add(node, nowNanos, endNanos - nanos, endNanos);
        }
        return endNanos;
    }

    /** Sends a datagram that needs only one turn and that no fault limits, or drops it. */
    void passProbe(Flight flight) {
        RateLimit nic = outboundOf(flight.from());
        long nowNanos = flight.sentNanos();
        long bytes = flight.wireBytes(headerBytes);
        if (nic.enqueueDatagram(bytes, nowNanos)) {
            flight.sendAt(reserve(flight.from(), bytes, nowNanos));
            nic.dequeueDatagram(bytes, nowNanos, flight.sentNanos());
        } else {
            flight.drop(DropReason.QUEUE_FULL);
        }
    }
}
