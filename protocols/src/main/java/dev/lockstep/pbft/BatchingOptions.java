package dev.lockstep.pbft;

import static dev.lockstep.protocol.OptionChecks.requireAtLeast;

/**
 * Limits on request batching (thesis §5.1.4).
 *
 * @param concurrentBatches the maximum number of batches in flight at the primary (the window size). While the window
 *     is full, requests queue and are then sent together. At least 1
 * @param maxRequests the maximum number of requests per batch; 1 disables batching
 * @param maxBytes the maximum size of a batch in a pre-prepare, where a separately transmitted request counts with its
 *     digest. A batch always holds at least one request. At least 1
 * @param inlineBytes the size of the largest operation that is inlined in a pre-prepare. The client multicasts a larger
 *     request to all replicas, and the pre-prepare carries only its digest (thesis §5.1.5). The paper uses 255
 */
public record BatchingOptions(int concurrentBatches, int maxRequests, int maxBytes, int inlineBytes) {

    /** The defaults, which give small batches at low load and large batches when the window is full. */
    public static final BatchingOptions DEFAULTS = new BatchingOptions(
            // keeps a primary busy at round-trip times of 100 ms; the paper's value of 1 suits a LAN
            16,
            // far more than queues up behind a full window at typical simulated loads
            256,
            // about one millisecond on a 1 Gbit/s link
            1 << 17,
            // clients send every request to all replicas, which then notice a dead primary without a client's retry
            0);

    /**
     * Validates the limits.
     *
     * @throws IllegalArgumentException if {@code inlineBytes} is negative or another limit is less than 1
     */
    public BatchingOptions {
        requireAtLeast("batching.concurrentBatches", concurrentBatches, 1);
        requireAtLeast("batching.maxRequests", maxRequests, 1);
        requireAtLeast("batching.maxBytes", maxBytes, 1);
        requireAtLeast("batching.inlineBytes", inlineBytes, 0);
    }

    /** Returns a copy with the given maximum number of requests per batch. */
    public BatchingOptions withMaxRequests(int requests) {
        return new BatchingOptions(concurrentBatches, requests, maxBytes, inlineBytes);
    }

    /** Returns a copy with the given maximum number of batches in flight. */
    public BatchingOptions withConcurrentBatches(int batches) {
        return new BatchingOptions(batches, maxRequests, maxBytes, inlineBytes);
    }

    /** Returns a copy with the given threshold for separate request transmission. */
    public BatchingOptions withInlineBytes(int bytes) {
        return new BatchingOptions(concurrentBatches, maxRequests, maxBytes, bytes);
    }
}
