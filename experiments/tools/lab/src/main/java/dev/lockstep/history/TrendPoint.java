package dev.lockstep.history;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.node.Internal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The aggregated runs of one period and runtime revision.
 *
 * @param from the first day of the period, such as {@code 2026-11-16}
 * @param runs the number of runs
 * @param failed the number of runs that failed a check
 * @param means the mean of each metric that every run has, by name. A run that failed a check has no values
 * @param partial for each metric that only some runs have, the number of those runs
 * @param lowerBounds the number of runs in which a metric is only a lower bound, if there are any
 * @param runtimeRevision the revision of the runs; null if they did not store it
 * @param acrossRevisions whether the previous point is of another revision and has other fingerprints, so that it is no reference
 */
public record TrendPoint(
        String from,
        long runs,
        long failed,
        Map<String, Double> means,
        Map<String, Long> partial,
        Map<String, Long> lowerBounds,
        @Nullable Integer runtimeRevision,
        boolean acrossRevisions) {

    @Internal
    public TrendPoint {
        lowerBounds = ImmutableMap.copyOf(lowerBounds);
        means = ImmutableMap.copyOf(means);
        partial = ImmutableMap.copyOf(partial);
    }

    /** Returns the fraction of runs that report an exact value of a metric. */
    double coverage(String name) {
        long withValue = means.containsKey(name) ? runs : partial.getOrDefault(name, 0L);
        return (double) (withValue - lowerBounds.getOrDefault(name, 0L)) / runs;
    }
}
