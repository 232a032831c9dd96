package dev.lockstep.threshold;

/**
 * The outcome of one threshold over a set of runs.
 *
 * @param threshold the threshold as originally written
 * @param isKept whether it was evaluated and every run met it
 * @param text a description of the outcome, including the worst value
 */
public record ThresholdOutcome(String threshold, boolean isKept, String text) {}
