package dev.lockstep.tuning;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.availability.Availability;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.LoadPeriods;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * How well a run served its clients. No search recommends a change that lowers it, because a system that stops serving has low
 * costs, and in a closed loop even low percentiles. Both fractions are 0 for a run without requests.
 *
 * @param availability the fraction of requests served within the deadline
 * @param success the fraction served at all, which still ranks systems that always miss the deadline
 * @param reach the values of the {@linkplain Metric#asReach reach metrics} that the run reported
 */
@Internal
public record ServiceLevel(double availability, double success, Map<Metric, Double> reach) {

    private static final Metric AVAILABILITY = Metric.fraction("availability", "");
    private static final Metric SUCCESS = Metric.fraction("success", "");

    /** A start-up that takes more than this fraction of the load counts as an outage. */
    private static final double LONGEST_STARTUP = 0.5;

    // Noise is two standard errors within these limits. Without the upper one, few seeds would excuse any loss.
    private static final double MIN_NOISE = 0.001;
    private static final double MAX_NOISE = 0.02;

    public static ServiceLevel of(Scenario scenario, RunResult result, List<Metric> reachMetrics) {
        Map<String, Number> values = MetricValues.of(result);
        long loadNanos = LoadPeriods.of(scenario.workload(), Duration.ZERO, scenario.duration())
                .nanosBetween(0, Long.MAX_VALUE);
        double startup = values.getOrDefault(Availability.STARTUP, 0).doubleValue() * 1e9 / Math.max(1, loadNanos);
        double started = startup > LONGEST_STARTUP ? Math.max(0, 1 - startup) : 1;
        Map<Metric, Double> reach = new LinkedHashMap<>();
        for (Metric metric : reachMetrics) {
            Optional.ofNullable(values.get(metric.name())).ifPresent(value -> reach.put(metric, value.doubleValue()));
        }
        return new ServiceLevel(
                started * values.getOrDefault(Availability.FRACTION, 0).doubleValue(),
                values.getOrDefault("succeededShare", 0).doubleValue(),
                reach);
    }

    /** Describes what a change loses beyond noise, if anything. The runs are paired by index. */
    public static Optional<String> loss(List<ServiceLevel> before, List<ServiceLevel> after) {
        if (before.size() != after.size()) {
            return Optional.empty();
        }
        return before.stream()
                .flatMap(run -> run.values().keySet().stream())
                .distinct()
                .flatMap(metric -> loss(metric, before, after).stream())
                .findFirst();
    }

    private static Optional<String> loss(Metric metric, List<ServiceLevel> before, List<ServiceLevel> after) {
        SummaryStatistics original = new SummaryStatistics();
        SummaryStatistics changed = new SummaryStatistics();
        SummaryStatistics changes = new SummaryStatistics();
        for (int i = 0; i < before.size(); i++) {
            Double first = before.get(i).values().get(metric);
            Double second = after.get(i).values().get(metric);
            if (first == null) {
                continue;
            } else if (second == null) {
                return Optional.of("leaves a run without " + metric.name());
            }
            original.addValue(first);
            changed.addValue(second);
            changes.addValue(second - first);
        }
        double change = changes.getMean();
        double noise = 2 * changes.getStandardDeviation() / Math.sqrt((double) changes.getN());
        // Other units have no fixed scale, so the variation of the original runs limits their noise.
        double maxNoise = metric.unit() == Metric.Unit.FRACTION ? MAX_NOISE : 2 * original.getStandardDeviation();
        return worsening(metric, change) > Math.max(MIN_NOISE, Math.min(maxNoise, noise))
                ? Optional.of((change < 0 ? "lowers " : "raises ") + metric.name() + " from "
                        + text(metric, original.getMean()) + " to " + text(metric, changed.getMean()))
                : Optional.empty();
    }

    /** Returns whether a change serves more beyond noise, and loses nothing. */
    static boolean rises(List<ServiceLevel> first, List<ServiceLevel> second) {
        return loss(second, first).isPresent() && loss(first, second).isEmpty();
    }

    /** Returns whether this run is clearly worse than each of several with other seeds. */
    boolean isBelowAll(List<ServiceLevel> others) {
        return others.stream().allMatch(this::isBelow);
    }

    private boolean isBelow(ServiceLevel other) {
        return values().entrySet().stream().anyMatch(own -> {
            Double reference = other.values().get(own.getKey());
            return reference != null && worsening(own.getKey(), own.getValue() - reference) > MAX_NOISE;
        });
    }

    private Map<Metric, Double> values() {
        Map<Metric, Double> values = new LinkedHashMap<>();
        values.put(AVAILABILITY, availability);
        values.put(SUCCESS, success);
        values.putAll(reach);
        return values;
    }

    private static double worsening(Metric metric, double change) {
        return metric.direction() == Metric.Direction.LOWER ? change : -change;
    }

    private static String text(Metric metric, double value) {
        return metric.unit() == Metric.Unit.FRACTION
                ? NumberFormats.fixedOrSmall(100 * value, 1) + " %"
                : NumberFormats.fixedOrSmall(value, 2);
    }
}
