package dev.lockstep.sweep;

import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import java.util.Collection;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates one metric over seeds, and decides whether its mean is a lower bound and whether its confidence interval is
 * reliable. {@code IntervalCoverageTest} measures the coverage that results.
 */
@Internal
public final class MetricSample {
    /** With this many seeds, a mode that one run in five has is missed in 1% of the samples. */
    public static final int SEEDS_FOR_MODES = 20;

    /** The sample must vary as much as if this many runs had crossed a cliff. */
    private static final int CROSSINGS = 3;

    private final SummaryStatistics values = new SummaryStatistics();
    private boolean isLowerBound;
    private boolean dependsOnLeader;
    private double squaredCliffs;

    /** Returns the sample of these observations. */
    public static MetricSample of(Iterable<Measured> observations) {
        MetricSample sample = new MetricSample();
        observations.forEach(sample::add);
        return sample;
    }

    /** Returns the estimate from some values, at least one, each of which may be a {@code LowerBound}. */
    public static Estimate mean(Metric.Unit unit, Collection<? extends Number> values) {
        return of(values.stream().map(Measured::of).toList()).estimate(unit);
    }

    public void add(Measured observation) {
        values.addValue(observation.value());
        isLowerBound |= observation.isLowerBound();
        dependsOnLeader |= observation.dependsOnLeader();
        squaredCliffs += observation.cliff() * observation.cliff();
    }

    /** Returns the estimate of a sample that is not empty. */
    public Estimate estimate(Metric.Unit unit) {
        return Estimate.ofMetric(unit, values).marked(isLowerBound ? Estimate.Bound.LOWER : null, unreliable());
    }

    long size() {
        return values.getN();
    }

    public boolean isLowerBound() {
        return isLowerBound;
    }

    public double variance() {
        return values.getVariance();
    }

    /** Returns why an inference from this sample is unreliable, or null. */
    public Estimate.@Nullable Unreliable unreliable() {
        if (dependsOnLeader && values.getN() < SEEDS_FOR_MODES) {
            return Estimate.Unreliable.LEADER_REGION;
        }
        return unsampledCliff() > 0 ? Estimate.Unreliable.CLIFF : null;
    }

    /** Returns the root mean square of the runs' cliffs, or 0 if the variance of the sample already reflects them. */
    public double unsampledCliff() {
        double meanSquare = squaredCliffs / values.getN();
        return values.getSecondMoment() < CROSSINGS * meanSquare ? Math.sqrt(meanSquare) : 0;
    }
}
