package dev.lockstep.history;

import com.google.common.collect.ImmutableMap;
import java.util.Map;

/**
 * What runs gave in one period.
 *
 * @param from first day of the period, such as {@code 2026-11-16}
 * @param runs number of runs
 * @param failed number of those in which a check failed
 * @param means mean of each measure over those runs that have it, by name
 * @param partial for each metric that only some of the runs have, the number of those runs
 */
public record TrendPoint(String from, long runs, long failed, Map<String, Double> means, Map<String, Long> partial) {

    /** Copies the maps. */
    public TrendPoint {
        means = ImmutableMap.copyOf(means);
        partial = ImmutableMap.copyOf(partial);
    }

    /** A period in which every run has the same metrics. */
    public TrendPoint(String from, long runs, long failed, Map<String, Double> means) {
        this(from, runs, failed, means, Map.of());
    }

    /** The fraction of the runs that have a metric. */
    double coverage(String name) {
        return means.containsKey(name) ? (double) partial.getOrDefault(name, runs) / runs : 0;
    }
}
