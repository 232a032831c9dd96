package dev.lockstep.tuning;

import com.google.common.collect.ImmutableSortedMap;
import dev.lockstep.protocol.Metric;
import dev.lockstep.store.Capsule;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * The results of one setting, in seed order.
 *
 * @param observations the value of the goal in each run; NaN if a run has none
 * @param excesses the amount by which each run violates the bounds, as in
 *     {@link dev.lockstep.threshold.Thresholds#excess}
 * @param violated the number of seeds that violated each bound, for the violated bounds only
 * @param failures the capsules of the runs in which a check failed
 * @param service how well each run served its clients
 * @param metrics the values of all metrics in each run
 */
record Evaluation(
        List<Measured> observations,
        List<Double> excesses,
        SortedMap<String, Integer> violated,
        List<Capsule> failures,
        List<ServiceLevel> service,
        List<Map<String, Measured>> metrics) {

    Evaluation {
        observations = List.copyOf(observations);
        excesses = List.copyOf(excesses);
        violated = ImmutableSortedMap.copyOfSorted(violated);
        failures = List.copyOf(failures);
        service = List.copyOf(service);
        metrics = List.copyOf(metrics);
    }

    /** Creates an evaluation with exact values and no clients. */
    Evaluation(
            List<Double> values, List<Double> excesses, SortedMap<String, Integer> violated, List<Capsule> failures) {
        this(values.stream().map(Measured::of).toList(), excesses, violated, failures, List.of(), List.of());
    }

    List<Double> values() {
        return observations.stream().map(Measured::value).toList();
    }

    /** Returns whether the goal is only a lower bound in some run. */
    boolean isLowerBound() {
        return observations.stream().anyMatch(Measured::isLowerBound);
    }

    /** Returns whether every seed met all bounds. */
    boolean meetsBounds() {
        return violated.isEmpty();
    }

    /** Returns whether the goal has a value for every seed. */
    boolean hasValues() {
        return values().stream().noneMatch(value -> value.isNaN());
    }

    /** Returns whether the values describe the setting: no check failed, and every seed has a finite value. */
    boolean isMeasured() {
        return failures.isEmpty() && values().stream().allMatch(Double::isFinite);
    }

    /** Returns the estimate of the goal over the seeds. */
    Estimate value() {
        return MetricSample.of(observations).estimate(Metric.Unit.NUMBER);
    }

    /** Returns the mean amount by which a run violates the bounds. */
    double meanExcess() {
        return excesses.stream().mapToDouble(Double::doubleValue).average().orElse(Double.NaN);
    }

    /** Returns the number of seeds. */
    int seeds() {
        return observations.size();
    }
}
