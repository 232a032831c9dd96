/**
 * Finds bottlenecks by experiment. Each {@link dev.lockstep.bottleneck.Rule} looks for the symptoms of one bottleneck
 * and proposes changes that would remove it. {@link dev.lockstep.bottleneck.BottleneckAnalysis} runs every proposal
 * with the same seeds. Symptoms only select the candidates; the measured gain shows how much each one matters.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.bottleneck;

import org.jspecify.annotations.NullMarked;
