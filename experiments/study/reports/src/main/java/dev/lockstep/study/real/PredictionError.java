package dev.lockstep.study.real;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.report.MeasuredRun;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The error of the simulation's prediction for one metric. Unknown values are null.
 *
 * @param figure the name and unit of the metric
 * @param measured the value on real threads
 * @param predicted the value in virtual time
 * @param error {@code (predicted - measured) / measured}; also null if other processes disturbed the measurement,
 *     or a value is only a lower bound
 */
@Internal
public record PredictionError(
        String figure,
        @Nullable Number measured,
        @Nullable Number predicted,
        @Nullable Double error) {

    /** The metrics in which protocols report the time to elect a new leader. */
    private static final List<String> ELECTIONS = List.of("electionSecondsP50", "viewChangeSecondsP50");

    private static final double MILLIS_PER_SECOND = 1e3;

    /** Returns the errors for all metrics of a comparison. */
    public static List<PredictionError> of(Comparison comparison) {
        Map<String, Function<RunResult, @Nullable Number>> metrics = new LinkedHashMap<>();
        metrics.put(
                "operations per second",
                result -> new MeasuredRun(result).requests().operationsPerSecond());
        metrics.put("latency p50, ms", result -> MetricValues.of(result).get("latencyP50Millis"));
        metrics.put("latency p90, ms", result -> MetricValues.of(result).get("latencyP90Millis"));
        metrics.put("latency p99, ms", result -> MetricValues.of(result).get("latencyP99Millis"));
        metrics.put("latency p99.9, ms", result -> MetricValues.of(result).get("latencyP999Millis"));

        metrics.put("election time, ms", PredictionError::electionMillis);
        metrics.put("messages per operation", RealMetrics::messagesPerOperation);
        RealMetrics both = new RealMetrics(comparison);
        RunResult real = comparison.real().asRunResult();
        List<PredictionError> errors = new ArrayList<>();
        metrics.forEach((name, figure) -> errors.add(between(
                name, figure.apply(real), figure.apply(comparison.virtual().result()), both.isInvalid())));
        errors.add(between(
                "CPU of replicas per operation, us", both.realCpuMicros(), both.modeledCpuMicros(), both.isInvalid()));
        return errors;
    }

    static PredictionError between(
            String figure, @Nullable Number measured, @Nullable Number predicted, boolean isVoid) {
        Double ratio = RealMetrics.ratio(predicted, measured);
        return new PredictionError(figure, measured, predicted, isVoid || ratio == null ? null : ratio - 1);
    }

    private static @Nullable Double electionMillis(RunResult result) {
        return ELECTIONS.stream()
                .map(name -> result.measures().getOrDefault(name, 0).doubleValue() * MILLIS_PER_SECOND)
                .filter(millis -> millis > 0)
                .findFirst()
                .orElse(null);
    }
}
