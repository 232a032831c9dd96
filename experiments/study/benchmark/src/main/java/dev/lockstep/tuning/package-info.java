/**
 * Searches for better scenario parameters. {@link dev.lockstep.tuning.ModelGuidedSearch} proposes settings from a
 * surrogate model, and {@link dev.lockstep.tuning.TuningSearch} then changes one parameter at a time. A step is accepted
 * only if the gain in paired runs is large enough and statistically significant, and all thresholds are met. To correct
 * for multiple comparisons, the significance level decreases with each attempt, and {@link dev.lockstep.tuning.Tuner}
 * validates the result on held-out seeds. {@link dev.lockstep.tuning.EffectAnalysis} finds which parameters matter.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.tuning;

import org.jspecify.annotations.NullMarked;
