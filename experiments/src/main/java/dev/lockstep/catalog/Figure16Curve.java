package dev.lockstep.catalog;

import dev.lockstep.data.DurationText;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.raft.RaftOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * One curve of Figure 16 in the Raft paper, with its published values (Ongaro and Ousterhout, §9.3 and the caption).
 * An unpublished value is null.
 *
 * @param graph which of the two graphs it belongs to
 * @param electionTimeoutMin shortest election timeout
 * @param electionTimeoutMax longest election timeout
 * @param publishedP50Millis median
 * @param publishedMeanMillis mean
 * @param publishedMaxMillis longest of 1,000 trials
 */
public record Figure16Curve(
        Graph graph,
        Duration electionTimeoutMin,
        Duration electionTimeoutMax,
        @Nullable Double publishedP50Millis,
        @Nullable Double publishedMeanMillis,
        @Nullable Double publishedMaxMillis) {

    /** The two graphs. */
    public enum Graph {
        /** How much randomness timeouts have. */
        RANDOMNESS,
        /** How long timeouts are. */
        SCALE
    }

    static Figure16Curve of(Graph graph, int minMillis, int maxMillis) {
        Double unpublished = null;
        return new Figure16Curve(
                graph,
                Duration.ofMillis(minMillis),
                Duration.ofMillis(maxMillis),
                unpublished,
                unpublished,
                unpublished);
    }

    Figure16Curve withMedian(double millis) {
        return RecordCopy.with(this, "publishedP50Millis", millis);
    }

    Figure16Curve withMean(double millis) {
        return RecordCopy.with(this, "publishedMeanMillis", millis);
    }

    Figure16Curve withMax(double millis) {
        return RecordCopy.with(this, "publishedMaxMillis", millis);
    }

    /** The name in the legend. */
    String label() {
        return electionTimeoutMin.toMillis() + "-" + DurationText.format(electionTimeoutMax);
    }

    /** Whether all servers have the same timeout, so that every election is a split vote. */
    boolean isWithoutRandomness() {
        return electionTimeoutMin.equals(electionTimeoutMax);
    }

    /** These options with the timeouts of this curve. The heartbeat interval is half the minimum timeout. */
    RaftOptions applyTo(RaftOptions options) {
        return options.withTimeouts(electionTimeoutMin, electionTimeoutMax, electionTimeoutMin.dividedBy(2));
    }
}
