package dev.lockstep.sweep;

import dev.lockstep.scenario.Violation;

/**
 * A run in which a check failed.
 *
 * @param cell the cell of the run
 * @param seed the seed of the run
 * @param violation the first violation
 */
public record FailedRun(Cell cell, long seed, Violation violation) {}
