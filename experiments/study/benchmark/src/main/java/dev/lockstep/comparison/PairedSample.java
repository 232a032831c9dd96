package dev.lockstep.comparison;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Estimate.Bound;
import dev.lockstep.sweep.Estimate.Unreliable;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.MetricSample;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.math3.distribution.TDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.jspecify.annotations.Nullable;

/** The values of one metric in two arms of a cell, paired by seed. */
final class PairedSample {

    /** Differences below this fraction of the compared values are rounding errors of floating-point arithmetic. */
    private static final double ROUNDING = 1e-12;

    /** An effect size or pairing gain above this says only that the differences are practically constant. */
    private static final double MAX_RATIO = 10_000;

    private final MetricSample first = new MetricSample();
    private final MetricSample other = new MetricSample();
    private final SummaryStatistics differences = new SummaryStatistics();
    private final Map<Long, Double> bySeed = new LinkedHashMap<>();

    /** The largest absolute value from which a difference was computed. */
    private double magnitude;

    void add(long seed, Measured inFirst, Measured inOther) {
        magnitude = Math.max(magnitude, Math.max(Math.abs(inFirst.value()), Math.abs(inOther.value())));
        first.add(inFirst);
        other.add(inOther);
        differences.addValue(inOther.value() - inFirst.value());
        bySeed.put(seed, inOther.value() - inFirst.value());
    }

    /** Returns whether neither arm is a lower bound or has an unreliable interval. */
    boolean isUnmarked() {
        return bound() == null && first.unreliable() == null && other.unreliable() == null;
    }

    /** Returns the difference in differences between this cell and another, over their common seeds. */
    PairedSample changeTo(PairedSample last) {
        PairedSample change = new PairedSample();
        change.magnitude = Math.max(magnitude, last.magnitude);
        bySeed.forEach((seed, difference) -> {
            Double there = last.bySeed.get(seed);
            if (there != null) {
                change.add(seed, Measured.of(difference), Measured.of(there));
            }
        });
        return change;
    }

    /** Returns the mean difference. */
    double mean() {
        return differences.getMean();
    }

    /** Returns the number of pairs. */
    long pairs() {
        return differences.getN();
    }

    /** Returns the difference with its unadjusted p-value, which is 1 for a single pair. Requires at least one pair. */
    Difference difference(String measure, String arm, Map<String, String> cell) {
        SummaryStatistics exact = withoutRoundingErrors();
        double mean = exact.getMean();
        double deviation = exact.getStandardDeviation();
        Estimate estimate = marked(Estimate.of(exact));
        Metric.Unit unit =
                MetricRegistry.common().find(measure).map(Metric::unit).orElse(Metric.Unit.NUMBER);
        Estimate ofFirst = first.estimate(unit);
        Estimate ofOther = other.estimate(unit);
        boolean isBound = estimate.bound() != null;
        Difference difference = new Difference(
                measure,
                arm,
                cell,
                ofFirst.mean(),
                ofOther.mean(),
                estimate,
                ofFirst.mean() == 0 || estimate.bound() == Bound.UNKNOWN
                        ? null
                        : (Double) (mean / Math.abs(ofFirst.mean())),
                isBound ? null : ratio(mean, deviation),
                1,
                isBound ? null : ratio(Math.sqrt(first.variance() + other.variance()), deviation),
                ofFirst,
                ofOther);
        return difference.hasTest() ? difference.withPValue(pValue(Math.abs(mean) - cliffs(), deviation)) : difference;
    }

    /**
     * Gives a difference the marks of its arms. A cliff moves a mean by about its height at most, so a difference that exceeds
     * the cliffs gets an interval that is wider by their height instead.
     */
    private Estimate marked(Estimate plain) {
        Double halfWidth = plain.halfWidth();
        if (halfWidth == null || !hasSign(bound(), plain.mean())) {
            return plain.marked(bound(), null);
        }
        for (MetricSample sample : List.of(first, other)) {
            Unreliable reason = sample.unreliable();
            if (reason != null && (reason != Unreliable.CLIFF || Math.abs(plain.mean()) <= halfWidth + cliffs())) {
                return plain.marked(bound(), reason);
            }
        }
        return new Estimate(plain.runs(), plain.mean(), plain.standardDeviation(), halfWidth + cliffs())
                .marked(bound(), null);
    }

    private double cliffs() {
        return first.unsampledCliff() + other.unsampledCliff();
    }

    private @Nullable Bound bound() {
        if (first.isLowerBound()) {
            return other.isLowerBound() ? Bound.UNKNOWN : Bound.UPPER;
        }
        return other.isLowerBound() ? Bound.LOWER : null;
    }

    /** Returns whether a difference would have the same sign without censoring. */
    static boolean hasSign(@Nullable Bound bound, double mean) {
        return bound == null || (bound == Bound.LOWER && mean > 0) || (bound == Bound.UPPER && mean < 0);
    }

    /** Returns the differences, made exactly equal if only rounding errors separate them. */
    private SummaryStatistics withoutRoundingErrors() {
        double noise = ROUNDING * magnitude;
        if (!Double.isFinite(noise) || differences.getStandardDeviation() > noise) {
            return differences;
        }
        SummaryStatistics constant = new SummaryStatistics();
        for (long i = 0; i < pairs(); i++) {
            constant.addValue(Math.abs(mean()) <= noise ? 0 : mean());
        }
        return constant;
    }

    private double pValue(double mean, double deviation) {
        if (pairs() == 1) {
            return 1;
        }
        if (deviation == 0) {
            return mean == 0 ? 1 : 0;
        }
        double t = Math.abs(mean) / (deviation / Math.sqrt(pairs()));
        return 2 * new TDistribution(pairs() - 1).cumulativeProbability(-t);
    }

    private static @Nullable Double ratio(double value, double deviation) {
        return deviation == 0 || Math.abs(value) > MAX_RATIO * deviation ? null : (Double) (value / deviation);
    }
}
