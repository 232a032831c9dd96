package dev.lockstep.measure;

import java.util.List;

/**
 * A time series of latency over a run.
 *
 * @param intervalSeconds the length of each interval: a round value that gives at most about 100 intervals
 * @param intervals consecutive intervals, from the start of the run to the last one in which an operation completed
 */
public record LatencyOverTime(double intervalSeconds, List<LatencyInterval> intervals) {

    public LatencyOverTime {
        intervals = List.copyOf(intervals);
    }
}
