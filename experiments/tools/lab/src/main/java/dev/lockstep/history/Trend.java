package dev.lockstep.history;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.node.Internal;
import dev.lockstep.sweep.RunFigures;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The metrics over time of the runs that share a scenario, parameters and clock.
 *
 * @param scenario the scenario name
 * @param parameters the overrides, and the fields that distinguish this scenario from others of the same name, by path
 * @param clock {@code virtual} or {@code wall}
 * @param points the periods that contain runs, in chronological order; at least one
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
        return latest().means().containsKey(metric);
    }

    /** Returns the rules that fired in the latest period. */
    @Internal
    public List<TrendAlert.Rule> latestRules() {
        return rulesIn(latest());
    }

    /** Returns the rules that fired in a period. */
    @Internal
    public List<TrendAlert.Rule> rulesIn(TrendPoint point) {
        return alerts.stream()
                .filter(alert -> alert.from().equals(point.from()))
                .map(TrendAlert::rule)
                .distinct()
                .toList();
    }

    /** Returns the metrics that some rules could not examine in the latest period, because a run failed or has no value. */
    @Internal
    public List<String> incomplete(Predicate<TrendAlert.Rule> rules, List<String> watched) {
        return Stream.of(TrendAlert.Rule.values())
                .filter(rules)
                .flatMap(rule -> TrendRules.examinedBy(rule, watched).stream())
                .distinct()
                .filter(metric -> !hasLatestValue(metric))
                .filter(metric -> latest().failed() > 0 || latest().partial().containsKey(metric))
                .toList();
    }

    private TrendPoint latest() {
        return points.getLast();
    }

    /** Returns whether the runs of the latest period follow different ones of another runtime revision. */
    @Internal
    public boolean endsAcrossRevisions() {
        return points.stream()
                .filter(point -> point.from().equals(latest().from()))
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
