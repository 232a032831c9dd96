package dev.lockstep.groups;

import dev.lockstep.protocol.LowerBound;
import dev.lockstep.protocol.Measure;
import dev.lockstep.protocol.Metric;
import dev.lockstep.protocol.Metric.Aggregation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;

/** Combines the values of all groups as each metric declares. An unregistered metric is averaged. */
final class GroupedMeasure extends GroupObservers<Measure> implements Measure {

    private final Map<String, Aggregation> aggregations = new TreeMap<>();

    GroupedMeasure(GroupIds ids, List<Measure> parts, List<Metric> metrics) {
        super(ids, parts);
        metrics.forEach(metric -> aggregations.put(metric.name(), metric.aggregation()));
    }

    @Override
    public void report(long endNanos, Report report) {
        Map<String, List<Number>> reported = new TreeMap<>();
        for (Measure part : parts) {
            part.report(
                    endNanos,
                    (name, value) -> reported.computeIfAbsent(name, unseen -> new ArrayList<>())
                            .add(value));
        }
        reported.forEach((name, values) -> {
            Aggregation aggregation = aggregations.getOrDefault(name, Aggregation.MEAN);
            if (aggregation != Aggregation.MAX_OF_ALL || values.size() == parts.size()) {
                report.put(
                        name,
                        LowerBound.when(
                                values.stream().anyMatch(LowerBound.class::isInstance), combine(aggregation, values)));
            }
        });
    }

    private static Number combine(Aggregation aggregation, List<Number> values) {
        DoubleStream stream = values.stream().mapToDouble(Number::doubleValue);
        double combined = switch (aggregation) {
            case SUM -> stream.reduce(0, Double::sum);
            case MEAN -> stream.reduce(0, Double::sum) / values.size();
            case MIN -> stream.min().orElseThrow();
            case MAX, MAX_OF_ALL -> stream.max().orElseThrow();
        };
        if (aggregation != Aggregation.MEAN
                && values.stream().allMatch(value -> value instanceof Long || value instanceof Integer)) {
            return (long) combined;
        }
        return combined;
    }
}
