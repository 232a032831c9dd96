package dev.lockstep.measure.latency;

import dev.lockstep.measure.LatencySummary;
import java.util.Arrays;

/**
 * Records the latencies that a benchmark with blocking clients would have measured. Each client samples one operation
 * at a time and ignores those that arrive while it waits. This omits most of the operations that a stall delays
 * ("coordinated omission"; Tene, "How not to measure latency", 2013).
 */
public final class BlockingClientLatency {

    private static final long NONE = -1;

    /** The id of the operation that each client is waiting for. */
    private final long[] awaited;

    private final LatencySample latencies = new LatencySample();

    public BlockingClientLatency(int clients) {
        awaited = new long[clients];
        Arrays.fill(awaited, NONE);
    }

    public void invoked(int client, long operationId) {
        if (awaited[client] == NONE) {
            awaited[client] = operationId;
        }
    }

    /** Records the completion of an operation, with any outcome. */
    public void ended(int client, long operationId, boolean isSuccess, long latencyNanos) {
        if (awaited[client] == operationId) {
            awaited[client] = NONE;
            if (isSuccess) {
                latencies.add(latencyNanos);
            }
        }
    }

    /** Records a client crash, which ends its wait. */
    public void crashed(int client) {
        awaited[client] = NONE;
    }

    public LatencySummary latency() {
        return latencies.summary();
    }
}
