package dev.lockstep.analysis;

/**
 * A 95% confidence interval.
 *
 * @param low the lower limit
 * @param high the upper limit
 */
public record Interval(double low, double high) {}
