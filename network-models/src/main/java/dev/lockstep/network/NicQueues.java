package dev.lockstep.network;

import dev.lockstep.host.DropReason;
import dev.lockstep.host.PendingWork;
import dev.lockstep.protocol.Cluster;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Models the outbound side of each NIC as a single server with a finite FIFO queue. The queue is represented only by the time at
 * which the NIC becomes idle, from which the backlog is derived. The replicas on a machine share one NIC, and
 * each client has its own.
 */
final class NicQueues implements LinkStage {

    private final double nanosPerByte;
    private final double queueNanos;
    private final long headerBytes;
    private final double[] freeAtNanos;
    private final double[] busyNanos;
    private final long[] overflows;

    /** The NIC of each node, or null if it has the node's id. The NIC of a machine has the machine's id. */
    private final int @Nullable [] nicOf;

    /** The part of {@link #busyNanos} that each node caused. It is the same array if no NIC is shared. */
    private final double[] sentNanos;

    private final Gate[] gates;

    /** Whether {@link Backpressure} limits the messages of streams, so that only datagrams are dropped. */
    private final boolean hasBackpressure;

    /** When the last message of a stream has been transmitted. Those take no room from datagrams. */
    private final double[] streamsEndNanos;

    private @Nullable PendingWork pending;

    NicQueues(Bandwidth bandwidth, Cluster cluster, boolean hasBackpressure) {
        int nics = cluster.machines() + cluster.clients();
        this.nanosPerByte = 8e9 / bandwidth.rate().bitsPerSecond();
        this.queueNanos = bandwidth.queue().bytes() * nanosPerByte;
        this.headerBytes = bandwidth.header().bytes();
        this.freeAtNanos = new double[nics];
        this.busyNanos = new double[nics];
        this.overflows = new long[nics];
        this.nicOf = cluster.placement() == null
                ? null
                : IntStream.range(0, cluster.size())
                        .map(node -> cluster.isReplica(node)
                                ? cluster.machineOf(node)
                                : cluster.machines() + node - cluster.replicas())
                        .toArray();
        this.sentNanos = nicOf == null ? busyNanos : new double[cluster.size()];
        this.hasBackpressure = hasBackpressure;
        this.streamsEndNanos = new double[nics];
        this.gates = new Gate[hasBackpressure ? nics : 0];
        Arrays.setAll(gates, nic -> new Gate((long) queueNanos));
    }

    PendingWork follow() {
        if (pending == null) {
            pending = new PendingWork();
        }
        return pending;
    }

    Gate gateOf(int node) {
        return gates[nicOf(node)];
    }

    /** Returns the total transmission time of all messages that a NIC has accepted. */
    double busyNanos(int nic) {
        return busyNanos[nic];
    }

    /** Returns the total transmission time of the accepted messages of one node. */
    double sentNanos(int node) {
        return sentNanos[node];
    }

    /** Returns the number of messages that found the queue of a node's NIC full. */
    long overflows(int node) {
        return overflows[nicOf(node)];
    }

    int nicOf(int node) {
        return nicOf == null ? node : nicOf[node];
    }

    /** Enqueues the message at the sender's NIC. The message is on the wire once its last byte has been transmitted. */
    @Override
    public void pass(Flight flight) {
        pass(flight, !hasBackpressure);
    }

    /** Like {@link #pass(Flight)}, for a message that bypasses the streams. */
    void passDatagram(Flight flight) {
        pass(flight, true);
    }

    private void pass(Flight flight, boolean mayDrop) {
        int nic = nicOf(flight.from());
        double start = Math.max((double) flight.sentNanos(), freeAtNanos[nic]);
        double end = start + (flight.sizeBytes() + headerBytes) * nanosPerByte;
        double queueStart = Math.max((double) flight.sentNanos(), streamsEndNanos[nic]);
        boolean isIdle = freeAtNanos[nic] <= queueStart;
        if (mayDrop && !isIdle && end - queueStart > queueNanos) {
            overflows[nic]++;
            flight.drop(DropReason.QUEUE_FULL);
        } else {
            freeAtNanos[nic] = end;
            if (!mayDrop) {
                streamsEndNanos[nic] = end;
            }
            if (hasBackpressure) {
                gates[nic].accept((long) start, (long) end - (long) start);
            }
            busyNanos[nic] += end - start;
            if (pending != null) {
                pending.add(flight.from(), flight.submittedNanos(), (long) start, (long) end);
            }
            if (nicOf != null) {
                sentNanos[flight.from()] += end - start;
            }
            flight.sendAt(Math.max(flight.sentNanos(), (long) end));
        }
    }
}
