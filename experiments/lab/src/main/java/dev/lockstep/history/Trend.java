package dev.lockstep.history;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.RunFigures;
import java.util.List;
import java.util.SortedMap;

/**
 * The metrics over time of the runs that share a scenario, parameters and clock.
 *
 * @param scenario the scenario name
 * @param parameters the overrides, and the fields that distinguish this scenario from others of the same name, by path
 * @param clock {@code virtual} or {@code wall}
 * @param points the periods that contain runs, in chronological order
 * @param alerts the alerts for those periods
 * @param warnings notes on omitted values and on changes that could not be rated
 */
public record Trend(
        String scenario,
        SortedMap<String, String> parameters,
        String clock,
        List<TrendPoint> points,
        List<TrendAlert> alerts,
        List<String> warnings) {

    /** The metrics shown by default. */
    public static final List<String> USUAL_MEASURES = List.of(
            RunFigures.OPERATIONS_PER_SECOND,
            RunFigures.LATENCY_P50,
            RunFigures.LATENCY_P99,
            TrendRules.CPU_PER_MILLION_EVENTS,
            TrendRules.ERROR_SHARE);

    public Trend {
        parameters = ImmutableSortedMap.copyOfSorted(parameters);
        points = List.copyOf(points);
        alerts = List.copyOf(alerts);
        warnings = List.copyOf(warnings);
    }

    /** Returns whether the latest period has a value of a metric. */
    @Internal
    public boolean hasLatestValue(String metric) {
        return !points.isEmpty() && points.get(points.size() - 1).means().containsKey(metric);
    }

    /** Returns whether the runs of the latest period follow different ones of another runtime revision. */
    @Internal
    public boolean endsAcrossRevisions() {
        return points.stream()
                .filter(point ->
                        point.from().equals(points.get(points.size() - 1).from()))
                .anyMatch(TrendPoint::acrossRevisions);
    }

    /** Returns the metrics whose latest value has none to be compared with, as after an edit of the scenario or a redefinition. */
    @Internal
    public List<String> uncompared(List<String> metrics) {
        return metrics.stream()
                .filter(this::hasLatestValue)
                .filter(metric -> points.size() < 2 || !TrendRules.isComparable(points.get(points.size() - 2), metric))
                .toList();
    }
}
