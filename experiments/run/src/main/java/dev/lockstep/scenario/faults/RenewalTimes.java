package dev.lockstep.scenario.faults;

import dev.lockstep.random.Constant;
import dev.lockstep.random.Distribution;
import dev.lockstep.random.Draws;
import dev.lockstep.random.Empirical;
import dev.lockstep.random.Exponential;
import dev.lockstep.random.Gamma;
import dev.lockstep.random.LogNormal;
import dev.lockstep.random.Mix;
import dev.lockstep.random.Mixture;
import dev.lockstep.random.Normal;
import dev.lockstep.random.Pareto;
import dev.lockstep.random.Quantiles;
import dev.lockstep.random.Shifted;
import dev.lockstep.random.Uniform;
import dev.lockstep.random.Weibull;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongToDoubleFunction;
import org.apache.commons.math3.special.Erf;

/**
 * The gaps or the lengths of recurring faults, in nanoseconds: samples of a distribution that are rounded to a step, and last at
 * least one.
 *
 * <p>From a random instant, the time that remains has a density proportional to {@code P(X > t)}. No sample of X represents that
 * for a heavy tail, so each part of the distribution has a formula for it.
 */
public final class RenewalTimes {
    private static final double REJECTED = -1;

    /** A normal distribution has less than 1e-15 of its mass this far above its mean. */
    private static final int NORMAL_DEVIATIONS = 8;

    private final Distribution distribution;
    private final double minNanos;
    private final boolean isRounded;
    private final List<LongToDoubleFunction> proposals = new ArrayList<>();

    /** The running total of the proposals' weights, beginning with that of the times below the minimum. */
    private final List<Double> totals = new ArrayList<>();

    private double meanNanos;

    private RenewalTimes(Distribution distribution, double minNanos, boolean isRounded) {
        this.distribution = distribution;
        this.minNanos = minNanos;
        this.isRounded = isRounded;
        totals.add(minNanos);
        proposals.add(bits -> Draws.unit(bits) * minNanos);
        add(1, distribution);
    }

    /** Returns times of at least a nanosecond. */
    public static RenewalTimes of(Distribution nanos) {
        return new RenewalTimes(nanos, 1, false);
    }

    /** Returns times that are positive multiples of a step. */
    public static RenewalTimes inSteps(Distribution nanos, double stepNanos) {
        return new RenewalTimes(nanos, stepNanos, true);
    }

    public double sample(long bits) {
        return rounded(distribution.sample(bits));
    }

    public double rounded(double nanos) {
        return Math.max(minNanos, isRounded ? Math.rint(nanos / minNanos) * minNanos : nanos);
    }

    /** Returns the mean to within a step, or infinity. */
    public double mean() {
        return Math.max(minNanos, meanNanos);
    }

    /** Returns what remains at a random instant. An infinite mean has no such instant, so a new time begins. */
    public double residual(long bits) {
        double total = totals.getLast();
        if (!Double.isFinite(total)) {
            return sample(bits);
        }
        for (int attempt = 0; ; attempt++) {
            long key = Mix.mix(bits, attempt);
            int found = Collections.binarySearch(totals, Draws.unit(key) * total);
            int part = found < 0 ? -found - 1 : found;
            double nanos = proposals.get(part).applyAsDouble(Mix.mix(key, 0));
            // the first part covers the times below the minimum, which every sample exceeds
            if (part == 0 || nanos >= minNanos) {
                return nanos;
            }
        }
    }

    private void add(double share, Distribution part) {
        if (part instanceof Mixture mixture) {
            double total =
                    mixture.parts().stream().mapToDouble(Mixture.Part::weight).sum();
            mixture.parts().forEach(each -> add(share * each.weight() / total, each.distribution()));
        } else if (part instanceof Empirical empirical) {
            empirical.samples().forEach(nanos -> add(share / empirical.samples().size(), new Constant(nanos)));
        } else if (part instanceof Quantiles quantiles) {
            addSegments(share, quantiles.points());
        } else if (part instanceof Uniform uniform) {
            addBounded(share, part, part.mean(), uniform.maximum());
        } else if (part instanceof Normal normal) {
            addBounded(
                    share, part, meanAboveZero(normal), normal.mean() + NORMAL_DEVIATIONS * normal.standardDeviation());
        } else if (Double.isFinite(part.mean())) {
            LongToDoubleFunction whole = lengthBiased(part);
            addProposal(
                    share, part.mean(), part.mean(), bits -> Draws.unit(bits) * whole.applyAsDouble(Mix.mix(bits, 0)));
        } else {
            addProposal(share, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY, part::sample);
        }
    }

    private void addSegments(double share, List<Quantiles.Point> points) {
        Quantiles.Point before = new Quantiles.Point(0, points.get(0).value());
        for (Quantiles.Point point : points) {
            add(share * (point.probability() - before.probability()), new Uniform(before.value(), point.value()));
            before = point;
        }
        add(share * (1 - before.probability()), new Constant(before.value()));
    }

    /** Proposes any time t up to the bound, and accepts it with the probability {@code P(X > t)}. */
    private void addBounded(double share, Distribution part, double mean, double bound) {
        addProposal(share, mean, bound, bits -> {
            double nanos = Draws.unit(bits) * bound;
            return part.sample(Mix.mix(bits, 0)) > nanos ? nanos : REJECTED;
        });
    }

    private void addProposal(double share, double mean, double weight, LongToDoubleFunction proposal) {
        meanNanos += share * mean;
        totals.add(totals.getLast() + share * weight);
        proposals.add(proposal);
    }

    /** Returns the distribution of the time that contains a random instant, whose density is proportional to {@code t * f(t)}. */
    private static LongToDoubleFunction lengthBiased(Distribution part) {
        switch (part) {
            case Pareto pareto -> {
                return new Pareto(pareto.scale(), pareto.shape() - 1)::sample;
            }
            case LogNormal log -> {
                return new LogNormal(log.logMean() + log.logDeviation() * log.logDeviation(), log.logDeviation())
                        ::sample;
            }
            case Exponential _ -> {
                return new Gamma(part.mean(), 2)::sample;
            }
            case Gamma gamma -> {
                return new Gamma(gamma.scale(), gamma.shape() + 1)::sample;
            }
            case Weibull weibull -> {
                Gamma power = new Gamma(1, 1 + 1 / weibull.shape());
                return bits -> weibull.scale() * StrictMath.pow(power.sample(bits), 1 / weibull.shape());
            }
            case Shifted shifted -> {
                // (c + x) f(x) is a mixture of f and of its length-biased form
                LongToDoubleFunction biased = lengthBiased(shifted.distribution());
                return bits -> Draws.happens(Mix.mix(bits, 1), shifted.offset() / shifted.mean())
                        ? shifted.sample(bits)
                        : shifted.offset() + biased.applyAsDouble(bits);
            }
            case Constant _ -> {
                return part::sample;
            }
            default -> {}
        }
        throw new IllegalStateException("no length-biased form of " + part);
    }

    /** Returns the mean if negative samples count as zero. */
    private static double meanAboveZero(Normal normal) {
        if (normal.standardDeviation() == 0) {
            return normal.mean();
        }
        double z = normal.mean() / normal.standardDeviation();
        return normal.mean() * Erf.erfc(-z / Math.sqrt(2)) / 2
                + normal.standardDeviation() * StrictMath.exp(-z * z / 2) / Math.sqrt(2 * Math.PI);
    }
}
