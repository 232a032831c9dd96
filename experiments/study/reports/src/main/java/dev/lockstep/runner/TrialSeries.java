package dev.lockstep.runner;

import dev.lockstep.scenario.Run;
import dev.lockstep.store.Arguments;
import dev.lockstep.threshold.ThresholdAlert;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/**
 * Makes a sweep of one cell a series of trials, which ends at the first violation of a property. An exception in the code under
 * test does not end it, and only the first has a capsule.
 *
 * @param capsules the directory for the capsules
 * @param alerts receives the alerts of windowed thresholds, on the worker of the run
 * @param repeat returns the command for the trial with a seed
 */
public record TrialSeries(Path capsules, BiConsumer<Run, ThresholdAlert> alerts, LongFunction<Arguments> repeat) {}
