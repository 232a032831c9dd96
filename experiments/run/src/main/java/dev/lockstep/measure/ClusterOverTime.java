package dev.lockstep.measure;

import java.util.List;

/**
 * The state of the groups and machines during a run. Its size is bounded for any duration and number of machines. A
 * series that was not measured is empty, and the last interval ends with the run.
 *
 * @param groupIntervalSeconds the length of an interval of {@code unavailableGroups}
 * @param unavailableGroups the most groups that were unavailable at once, in each interval
 * @param machineIntervalSeconds the length of an interval of the other series
 * @param machinesPerRow the number of consecutive machines in a row of the other series, which holds their maximum
 * @param cpu the fraction of the cores that was busy, by row and interval
 * @param leaders the number of leaders at the end of the interval, by row and interval
 * @param operationsPerSecond the rate of operations that the leaders served, by row and interval
 */
public record ClusterOverTime(
        double groupIntervalSeconds,
        List<Integer> unavailableGroups,
        double machineIntervalSeconds,
        int machinesPerRow,
        List<List<Double>> cpu,
        List<List<Double>> leaders,
        List<List<Double>> operationsPerSecond) {}
