package dev.lockstep.scorecard;

import dev.lockstep.protocol.Metric;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import java.util.Collection;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.jspecify.annotations.Nullable;

/**
 * A cell of the scorecard.
 *
 * @param observations the value of each seed that has one
 * @param whyAbsent why the first seed without a value has none; empty if all seeds have one
 * @param seeds the number of seeds that were tried
 * @param isLowerBound whether the measurement ended at a limit, so that the true value may be higher
 */
public record Score(
        Criterion criterion,
        SortedMap<Long, Measured> observations,
        String whyAbsent,
        int seeds,
        boolean isLowerBound) {

    static Score empty(Criterion criterion) {
        return new Score(criterion, new TreeMap<>(), "", 0, false);
    }

    Score with(long seed, double value) {
        return with(seed, Measured.of(value));
    }

    Score with(long seed, Measured value) {
        SortedMap<Long, Measured> more = new TreeMap<>(observations);
        more.put(seed, value);
        return new Score(criterion, more, whyAbsent, seeds + 1, isLowerBound);
    }

    Score without(String reason) {
        boolean replaces = whyAbsent.isEmpty() || reason.equals(Trial.CHECK_FAILED);
        return new Score(criterion, observations, replaces ? reason : whyAbsent, seeds + 1, isLowerBound);
    }

    Score asLowerBound() {
        return new Score(criterion, observations, whyAbsent, seeds, true);
    }

    /** Returns the value of each seed that has one. */
    public SortedMap<Long, Double> values() {
        SortedMap<Long, Double> values = new TreeMap<>();
        observations.forEach((seed, observation) -> values.put(seed, observation.value()));
        return values;
    }

    /** Returns whether every seed has a value. Otherwise the mean is biased towards the runs that went well. */
    public boolean isComplete() {
        return seeds > 0 && observations.size() == seeds;
    }

    /**
     * Returns the mean with its 95% confidence interval, or null if no seed has a value or a check failed for any seed.
     */
    public @Nullable Estimate estimate() {
        boolean isFraction = criterion.unit().equals(Criterion.PERCENT);
        if (observations.isEmpty() || whyAbsent.equals(Trial.CHECK_FAILED)) {
            return null;
        }
        Estimate estimate =
                MetricSample.of(observations.values()).estimate(isFraction ? Metric.Unit.FRACTION : Metric.Unit.NUMBER);
        // a throughput below the peak was still measured, so it keeps its interval
        boolean isCensored = isLowerBound && !criterion.unit().equals(Criterion.THROUGHPUT.unit());
        return isCensored ? estimate.marked(Estimate.Bound.LOWER, null) : estimate;
    }

    /**
     * Returns the ratio of this score to another, paired by seed. Returns null unless both have a positive value for
     * each of the same seeds, and there are at least two.
     */
    public @Nullable Ratio ratioTo(Score other) {
        if (!isPositive() || !other.isPositive() || !observations.keySet().equals(other.observations.keySet())) {
            return null;
        }
        Estimate logarithm = Estimate.of(statistics(values().entrySet().stream()
                .map(seed -> StrictMath.log(seed.getValue()
                        / Objects.requireNonNull(other.observations.get(seed.getKey()))
                                .value()))
                .toList()));
        Double low = logarithm.low();
        Double high = logarithm.high();
        return low == null || high == null
                ? null
                : new Ratio(StrictMath.exp(logarithm.mean()), StrictMath.exp(low), StrictMath.exp(high));
    }

    private boolean isPositive() {
        return isComplete() && values().values().stream().allMatch(value -> value > 0);
    }

    static SummaryStatistics statistics(Collection<Double> values) {
        SummaryStatistics statistics = new SummaryStatistics();
        values.forEach(statistics::addValue);
        return statistics;
    }
}
