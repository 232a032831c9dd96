package dev.lockstep.cost;

import dev.lockstep.statistics.MannWhitney;
import dev.lockstep.statistics.MedianRatio;

/**
 * The change in one protocol's cost per event.
 *
 * @param protocol the name of the protocol
 * @param before the earlier cost relative to the reference workload, as the median over JVMs
 * @param now the current cost, measured in the same way
 * @param ratio the ratio of current to earlier cost, with its 95% confidence interval
 * @param probability the p-value of an exact two-sided Mann-Whitney test, Bonferroni-adjusted for the number of
 *     protocols
 * @param isSlower whether the increase exceeds the threshold and is statistically significant
 */
public record CostDifference(
        String protocol, double before, double now, MedianRatio ratio, double probability, boolean isSlower) {

    private static final double SIGNIFICANCE_LEVEL = 0.05;
    /** An arbitrary fixed seed, which makes the interval a deterministic function of the samples. */
    private static final long SEED = 1;

    static CostDifference of(String protocol, double[] before, double[] now, int comparisons, double threshold) {
        MedianRatio ratio = MedianRatio.of(before, now, SEED);
        double probability = Math.min(1, comparisons * MannWhitney.probability(before, now));
        return new CostDifference(
                protocol,
                MedianRatio.median(before),
                MedianRatio.median(now),
                ratio,
                probability,
                ratio.ratio() > 1 + threshold && ratio.low() > 1 && probability < SIGNIFICANCE_LEVEL);
    }
}
