package dev.lockstep.raft;

import dev.lockstep.node.Internal;
import java.time.Duration;

/**
 * Options for batching, pipelining and flow control in log replication (§5.3; dissertation 10.2).
 *
 * @param batchDelay how long a leader collects entries before it sends and syncs them as a batch. With zero, entries
 *     are batched only while a sync is in progress
 * @param maxBatchEntries the maximum number of entries in one AppendEntries. A full batch does not wait for the delay
 * @param maxBatchBytes the maximum size of the entries in one AppendEntries. A single larger entry is still sent
 * @param pipelineEntries the number of entries in flight (sent but not acknowledged) at which a leader stops sending to
 *     a follower (dissertation 10.2.2)
 * @param pipelineBytes the same limit, in bytes of entries
 * @param silentHeartbeats the number of consecutive missed heartbeats after which a follower is sent only heartbeats
 *     until it responds. With 0, it is sent entries until the window is full
 * @param parallelDiskWrite whether a leader sends entries while it writes them to its own disk (dissertation 10.2.1),
 *     instead of afterwards. Either way, it counts itself as a replica only once they are durable. With
 *     {@code persistence: BLOCKING}, this determines whether the messages are sent before or after the server blocks
 * @param pipelineMessages the same limit as {@code pipelineEntries}, in messages with entries; 0 means no limit
 * @param exitOnLostLog whether a member exits, instead of catching up, if it returns with an empty disk or without
 *     committed entries that it has acknowledged to the current leader
 * @param separateConnections whether entries, snapshots and all other messages use three connections, as in etcd.
 *     Heartbeats then neither wait behind entries nor keep their congestion window open
 * @param workerThreads whether a simulated server applies entries and transfers data on other threads, so
 *     that neither delays acknowledgments and timers
 */
public record ReplicationOptions(
        Duration batchDelay,
        int maxBatchEntries,
        int maxBatchBytes,
        int pipelineEntries,
        int pipelineBytes,
        int silentHeartbeats,
        boolean parallelDiskWrite,
        int pipelineMessages,
        boolean exitOnLostLog,
        boolean separateConnections,
        boolean workerThreads) {

    /** The default options, which follow production systems. */
    public static final ReplicationOptions DEFAULTS = new ReplicationOptions(
            // Group commit already batches entries while the disk is busy, and adds no latency when it is idle.
            Duration.ZERO,
            // Far more than accumulates during one sync at typical loads, but still bounds the messages of a catch-up.
            512,
            // About one millisecond on a 10 Gbit/s link.
            1 << 20,
            // 2,000 operations/s over a 300 ms round trip keep 600 entries in flight. The rest is headroom for bursts.
            4096,
            // The bandwidth-delay product of 1 Gbit/s and 270 ms, so the network limits catch-up before the window
            // does.
            32 << 20,
            // Tolerates one or two late or lost responses. etcd and TiKV send until the window is full or the transport
            // reports a broken connection. HashiCorp's raft and MicroRaft wait after the first request without a
            // response.
            3,
            // As in etcd, TiKV and MicroRaft, this takes the leader's disk off the critical path. HashiCorp's raft
            // writes first.
            true,
            0,
            false,
            false,
            false);

    /** Validates the options. */
    @Internal
    public ReplicationOptions {
        if (batchDelay.isNegative()) {
            throw new IllegalArgumentException("replication.batchDelay=" + batchDelay + " must not be below zero");
        }
        requireAtLeastOne("maxBatchEntries", maxBatchEntries);
        requireAtLeastOne("maxBatchBytes", maxBatchBytes);
        requireAtLeastOne("pipelineEntries", pipelineEntries);
        requireAtLeastOne("pipelineBytes", pipelineBytes);
        if (silentHeartbeats < 0) {
            throw new IllegalArgumentException("replication.silentHeartbeats=" + silentHeartbeats
                    + " must not be negative; 0 sends entries to silent followers, too");
        }
        if (pipelineMessages < 0) {
            throw new IllegalArgumentException(
                    "replication.pipelineMessages=" + pipelineMessages + " must not be negative; 0 means no limit");
        }
    }

    /** Returns a copy with the given batch delay and batch size limits. */
    public ReplicationOptions withBatches(Duration delay, int maxEntries, int maxBytes) {
        return new ReplicationOptions(
                delay,
                maxEntries,
                maxBytes,
                pipelineEntries,
                pipelineBytes,
                silentHeartbeats,
                parallelDiskWrite,
                pipelineMessages,
                exitOnLostLog,
                separateConnections,
                workerThreads);
    }

    /** Returns a copy with the given limits on the entries and bytes in flight to each follower. */
    public ReplicationOptions withPipeline(int entries, int bytes) {
        return new ReplicationOptions(
                batchDelay,
                maxBatchEntries,
                maxBatchBytes,
                entries,
                bytes,
                silentHeartbeats,
                parallelDiskWrite,
                pipelineMessages,
                exitOnLostLog,
                separateConnections,
                workerThreads);
    }

    /** Returns a copy with the given {@link #silentHeartbeats}. */
    public ReplicationOptions withSilentHeartbeats(int heartbeats) {
        return new ReplicationOptions(
                batchDelay,
                maxBatchEntries,
                maxBatchBytes,
                pipelineEntries,
                pipelineBytes,
                heartbeats,
                parallelDiskWrite,
                pipelineMessages,
                exitOnLostLog,
                separateConnections,
                workerThreads);
    }

    /** Returns a copy with {@link #parallelDiskWrite} enabled or disabled. */
    public ReplicationOptions withParallelDiskWrite(boolean parallel) {
        return new ReplicationOptions(
                batchDelay,
                maxBatchEntries,
                maxBatchBytes,
                pipelineEntries,
                pipelineBytes,
                silentHeartbeats,
                parallel,
                pipelineMessages,
                exitOnLostLog,
                separateConnections,
                workerThreads);
    }

    private static void requireAtLeastOne(String name, int value) {
        if (value < 1) {
            throw new IllegalArgumentException("replication." + name + "=" + value + " must be at least 1");
        }
    }
}
