package dev.lockstep.tuning;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.Availability;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.LoadPeriods;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;

/**
 * How well a run served its clients. No search recommends a change that lowers it, because a system that stops serving has low
 * costs, and in a closed loop even low percentiles. Both fractions are 0 for a run without requests.
 *
 * @param availability the fraction of requests served within the deadline
 * @param success the fraction served at all, which still ranks systems that always miss the deadline
 */
@Internal
public record ServiceLevel(double availability, double success) {

    /** A start-up that takes more than this fraction of the load counts as an outage. */
    private static final double LONGEST_STARTUP = 0.5;

    // Noise is two standard errors within these limits. Without the upper one, few seeds would excuse any loss.
    private static final double MIN_NOISE = 0.001;
    private static final double MAX_NOISE = 0.02;

    public static ServiceLevel of(Scenario scenario, RunResult result) {
        Map<String, Number> values = MetricValues.of(result);
        long loadNanos = LoadPeriods.of(scenario.workload(), Duration.ZERO, scenario.duration())
                .nanosBetween(0, Long.MAX_VALUE);
        double startup = values.getOrDefault(Availability.STARTUP, 0).doubleValue() * 1e9 / Math.max(1, loadNanos);
        double started = startup > LONGEST_STARTUP ? Math.max(0, 1 - startup) : 1;
        return new ServiceLevel(
                started * values.getOrDefault(Availability.FRACTION, 0).doubleValue(),
                values.getOrDefault("succeededShare", 0).doubleValue());
    }

    /** Describes what a change loses beyond noise, if anything. The runs are paired by index. */
    public static Optional<String> loss(List<ServiceLevel> before, List<ServiceLevel> after) {
        return loss("availability", ServiceLevel::availability, before, after)
                .or(() -> loss("success", ServiceLevel::success, before, after));
    }

    private static Optional<String> loss(
            String name, ToDoubleFunction<ServiceLevel> fraction, List<ServiceLevel> before, List<ServiceLevel> after) {
        if (before.isEmpty() || before.size() != after.size()) {
            return Optional.empty();
        }
        SummaryStatistics losses = new SummaryStatistics();
        for (int i = 0; i < before.size(); i++) {
            losses.addValue(fraction.applyAsDouble(before.get(i)) - fraction.applyAsDouble(after.get(i)));
        }
        double noise = 2 * losses.getStandardDeviation() / Math.sqrt(before.size());
        return losses.getMean() > Math.max(MIN_NOISE, Math.min(MAX_NOISE, noise))
                ? Optional.of(
                        "lowers " + name + " from " + percent(before, fraction) + " to " + percent(after, fraction))
                : Optional.empty();
    }

    /** Returns whether a change serves more beyond noise, and loses nothing. */
    static boolean rises(List<ServiceLevel> first, List<ServiceLevel> second) {
        return loss(second, first).isPresent() && loss(first, second).isEmpty();
    }

    /** Returns whether this run is clearly worse than each of several with other seeds. */
    boolean isBelowAll(List<ServiceLevel> others) {
        return others.stream()
                .allMatch(
                        other -> availability < other.availability - MAX_NOISE || success < other.success - MAX_NOISE);
    }

    private static String percent(List<ServiceLevel> runs, ToDoubleFunction<ServiceLevel> fraction) {
        return NumberFormats.fixed(
                        100 * runs.stream().mapToDouble(fraction).average().orElseThrow(), 1) + " %";
    }
}
