package dev.lockstep.kernel;

/** Totals the CPU time that the first nodes of a run spend on receiving small messages. */
final class ReceiveMeter {

    /** Large enough for heartbeats and acknowledgements, but not for batches. */
    private static final int MAX_BYTES = 256;

    private final long[] messages;
    private final long[] nanos;

    ReceiveMeter(int nodes) {
        messages = new long[nodes];
        nanos = new long[nodes];
    }

    void received(int node, int sizeBytes, long cpuNanos) {
        if (sizeBytes <= MAX_BYTES && node < messages.length) {
            messages[node]++;
            nanos[node] += cpuNanos;
        }
    }

    long messages(int node) {
        return messages[node];
    }

    long nanos(int node) {
        return nanos[node];
    }
}
