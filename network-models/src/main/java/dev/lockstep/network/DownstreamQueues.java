package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.PendingWork;
import dev.lockstep.protocol.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * The bandwidth limits after the sender's NIC: the link between two regions, and the receiver's NIC. The packets of a
 * message cross all three in a pipeline, so without contention it takes only the transmission time of the slowest.
 */
final class DownstreamQueues {

    private final @Nullable RegionLinks regionLinks;
    private final @Nullable NicQueues nics;
    private final long headerBytes;

    /** The inbound side of each NIC; empty if it is unlimited. */
    private final SharedLink[] inbound;

    private final long[] receivedNanos;
    private @Nullable PendingWork pending;

    /**
     * Creates idle queues.
     *
     * @param nics the NICs, or null if they do not limit what arrives
     */
    DownstreamQueues(@Nullable RegionLinks regionLinks, @Nullable NicQueues nics, Bandwidth nic, Cluster cluster) {
        this.regionLinks = regionLinks;
        this.nics = nics;
        this.headerBytes = nic.header().bytes();
        this.inbound = new SharedLink[nics == null ? 0 : cluster.machines() + cluster.clients()];
        this.receivedNanos = new long[nics == null ? 0 : cluster.size()];
        for (int i = 0; i < inbound.length; i++) {
            inbound[i] = new SharedLink(nic.rate(), nic.queue());
        }
    }

    PendingWork follow() {
        if (pending == null) {
            pending = new PendingWork();
        }
        return pending;
    }

    long headerBytes() {
        return headerBytes;
    }

    /** Returns the inbound side of a node's NIC, or null if it is unlimited. */
    @Nullable
    SharedLink inboundOf(int node) {
        return nics == null ? null : inbound[nics.nicOf(node)];
    }

    @Nullable
    SharedLink regionLink(int from, int to) {
        return regionLinks == null ? null : regionLinks.between(from, to);
    }

    /** Returns the time for which a node's NIC has received messages for it or, if shared, for any node. */
    long receivedNanos(int node, boolean isShared) {
        SharedLink nic = inboundOf(node);
        if (nic == null) {
            return 0;
        }
        return isShared ? nic.busyNanos() : receivedNanos[node];
    }

    /** Delays a message that has passed the link stages. Only a datagram is dropped by a full queue. */
    void pass(Flight flight, boolean isDatagram) {
        long bytes = flight.wireBytes(headerBytes);
        SharedLink nic = inboundOf(flight.to());
        long nicNanos = nic == null ? 0 : nic.transmissionNanos(bytes);
        SharedLink link = regionLink(flight.from(), flight.to());
        if (link != null) {
            long nanos = link.transmissionNanos(bytes);
            long endNanos = link.reserve(
                    flight.submittedNanos(), flight.sentNanos() - Math.min(nanos, nicNanos), nanos, isDatagram);
            if (endNanos == SharedLink.FULL) {
                flight.drop(DropReason.QUEUE_FULL);
                return;
            }
            flight.delay(endNanos - flight.sentNanos());
        }
        if (nic != null) {
            receive(flight, nic, nicNanos, isDatagram);
        }
    }

    private void receive(Flight flight, SharedLink nic, long nanos, boolean isDatagram) {
        long endNanos = nic.reserve(
                flight.submittedNanos(), flight.arrivalNanos() - nanos, nanos, isDatagram, pending, flight.to());
        if (endNanos == SharedLink.FULL) {
            flight.drop(DropReason.QUEUE_FULL);
            return;
        }
        flight.delay(endNanos - flight.arrivalNanos());
        receivedNanos[flight.to()] += nanos;
        if (isDatagram && flight.duplicated()) {
            long copyEndNanos = nic.reserve(
                    flight.submittedNanos(), flight.copyArrivalNanos() - nanos, nanos, true, pending, flight.to());
            if (copyEndNanos == SharedLink.FULL) {
                flight.dropCopy();
            } else {
                flight.duplicateAfter(copyEndNanos - endNanos);
                receivedNanos[flight.to()] += nanos;
            }
        }
    }
}
