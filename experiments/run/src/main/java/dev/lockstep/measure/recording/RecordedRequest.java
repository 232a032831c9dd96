package dev.lockstep.measure.recording;

import dev.lockstep.node.Internal;

/**
 * A request that has ended, or was pending at the end of the run.
 *
 * @param node the id of the client that invoked it
 * @param endNanos until when the client waited
 * @param isMeasured whether the measurement window counts it
 */
@Internal
public record RecordedRequest(
        long id, int node, String kind, String key, long startNanos, long endNanos, Ending ending, boolean isMeasured) {
    /** What became of a request. */
    public enum Ending {
        SUCCEEDED,
        FAILED,
        ABANDONED,
        OVERDUE,
        IN_FLIGHT
    }
}
