package dev.lockstep.workload;

/**
 * The interval in which clients invoke operations.
 *
 * @param startNanos the start, inclusive
 * @param stopNanos the end, exclusive
 */
record LoadWindow(long startNanos, long stopNanos) {}
