/**
 * Paired comparison of scenarios. {@link dev.lockstep.comparison.PairedComparison} runs each scenario with the same
 * seeds (common random numbers) and reports the per-seed differences from the first. Pairing reduces variance to the
 * extent that a seed affects both scenarios alike.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.comparison;

import org.jspecify.annotations.NullMarked;
