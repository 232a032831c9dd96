package dev.lockstep.scorecard;

/**
 * The geometric mean of ratios that are paired by seed, with its 95% confidence interval. The interval is computed on a
 * logarithmic scale, so it stays positive, and the ratio of B to A is the reciprocal of that of A to B.
 */
public record Ratio(double mean, double low, double high) {}
