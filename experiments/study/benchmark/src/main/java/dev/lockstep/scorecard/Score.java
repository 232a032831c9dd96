package dev.lockstep.scorecard;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A cell of the scorecard.
 *
 * @param observations the value of each seed that has one
 * @param absence why a seed has no value
 * @param seeds the number of seeds that were tried
 */
public record Score(Criterion criterion, SortedMap<Long, Measured> observations, Absence absence, int seeds) {

    static Score empty(Criterion criterion) {
        return new Score(criterion, new TreeMap<>(), Absence.NONE, 0);
    }

    Score with(long seed, Measured value) {
        SortedMap<Long, Measured> more = new TreeMap<>(observations);
        more.put(seed, value);
        return new Score(criterion, more, absence, seeds + 1);
    }

    Score without(Absence reason) {
        return new Score(criterion, observations, absence.or(reason), seeds + 1);
    }

    /** Returns why the first seed without a value has none, unless a check failed in another. It is empty if all seeds have one. */
    public String whyAbsent() {
        return absence.text();
    }

    /** Returns whether a check failed with some seed. */
    @Internal
    public boolean hasFailed() {
        return absence.isFailure();
    }

    /** Returns whether a measurement ended at a limit, so that the true value may be higher. */
    public boolean isLowerBound() {
        return observations.values().stream().anyMatch(Measured::isLowerBound);
    }

    /** Returns the value of each seed that has one. */
    public SortedMap<Long, Double> values() {
        SortedMap<Long, Double> values = new TreeMap<>();
        observations.forEach((seed, observation) -> values.put(seed, observation.value()));
        return values;
    }

    /** Returns the values for inference. A throughput below the peak was still measured, so it counts as exact. */
    public List<Measured> sample() {
        boolean isThroughput = criterion.unit().equals(Criterion.THROUGHPUT.unit());
        return observations.values().stream()
                .map(value -> isThroughput ? value.withLowerBound(false) : value)
                .toList();
    }

    /** Returns whether every seed has a value. Otherwise the mean is biased towards the runs that went well. */
    public boolean isComplete() {
        return seeds > 0 && observations.size() == seeds;
    }

    /**
     * Returns the mean with its 95% confidence interval, or null unless every seed has a value.
     */
    public @Nullable Estimate estimate() {
        boolean isFraction = criterion.unit().equals(Criterion.PERCENT);
        if (!isComplete()) {
            return null;
        }
        return MetricSample.of(sample()).estimate(isFraction ? Metric.Unit.FRACTION : Metric.Unit.NUMBER);
    }

    /**
     * Returns the ratio of this score to another, paired by seed. Returns null unless both have a positive value for
     * each of the same seeds, and there are at least two.
     */
    public @Nullable Ratio ratioTo(Score other) {
        if (!isPositive() || !other.isPositive() || !observations.keySet().equals(other.observations.keySet())) {
            return null;
        }
        Estimate logarithm = MetricSample.mean(
                Metric.Unit.NUMBER,
                values().entrySet().stream()
                        .map(seed -> StrictMath.log(seed.getValue()
                                / Objects.requireNonNull(other.observations.get(seed.getKey()))
                                        .value()))
                        .toList());
        Double halfWidth = logarithm.halfWidth();
        double mean = logarithm.mean();
        return halfWidth == null
                ? null
                : new Ratio(StrictMath.exp(mean), StrictMath.exp(mean - halfWidth), StrictMath.exp(mean + halfWidth));
    }

    private boolean isPositive() {
        return isComplete() && values().values().stream().allMatch(value -> value > 0);
    }
}
