package dev.lockstep.report;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the trial with the worst value of each metric. */
final class WorstSeeds {

    private WorstSeeds() {}

    /**
     * Returns the first seed with the worst value, by metric, among the trials that failed no check. A metric has no entry if it has no
     * direction, or the same value in all trials.
     */
    static Map<String, String> of(List<RunResult> results, MetricRegistry metrics) {
        Map<String, Range> ranges = new TreeMap<>();
        results.stream()
                .filter(RunResult::held)
                .forEach(result -> MetricValues.of(result).forEach((name, value) -> {
                    Sample sample = new Sample(result.seed(), value.doubleValue());
                    ranges.merge(name, new Range(sample, sample), Range::span);
                }));
        Map<String, String> seeds = new TreeMap<>();
        for (Metric metric : metrics.all()) {
            Range range = ranges.get(metric.name());
            if (range != null && range.min.value < range.max.value) {
                if (metric.direction() == Metric.Direction.HIGHER) {
                    seeds.put(metric.name(), Long.toString(range.min.seed));
                } else if (metric.direction() == Metric.Direction.LOWER) {
                    seeds.put(metric.name(), Long.toString(range.max.seed));
                }
            }
        }
        return seeds;
    }

    private record Sample(long seed, double value) {}

    private record Range(Sample min, Sample max) {
        Range span(Range later) {
            return new Range(
                    later.min.value < min.value ? later.min : min, later.max.value > max.value ? later.max : max);
        }
    }
}
