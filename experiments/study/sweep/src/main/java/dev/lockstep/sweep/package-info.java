/**
 * Runs a parameter grid over many seeds in parallel. Results are delivered in grid order, regardless of the number of
 * workers or the order of completion. Every cell uses the same seeds (common random numbers), which reduces noise in
 * comparisons between cells:
 *
 * <pre>{@code
 * SweepResult result = Sweep.of(ScenarioTree.of(scenario))
 *         .axis("nodes", "3", "5", "7")
 *         .axis("network.loss", "0", "0.01")
 *         .seeds(1, 20)
 *         .run(SweepSink.NONE);
 * Estimate p99 = result.cells().get(0).measures().get("latencyP99Millis");
 * }</pre>
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.sweep;

import org.jspecify.annotations.NullMarked;
