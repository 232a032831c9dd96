package dev.lockstep.bench;

import dev.lockstep.comparison.Difference;

/**
 * A metric that differs from its baseline.
 *
 * @param difference the difference from the baseline, paired by seed
 * @param isWorse whether the metric is worse by more than the threshold, consistently across seeds
 */
public record Change(Difference difference, boolean isWorse) {}
