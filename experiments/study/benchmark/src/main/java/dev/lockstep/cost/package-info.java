/**
 * Measures the CPU cost of the simulator itself. CPU time varies with machine load and JIT decisions, so
 * {@link dev.lockstep.cost.CostProcesses} measures in several fresh JVMs and records each run's cost relative to a
 * fixed reference workload. {@link dev.lockstep.cost.CostComparison} compares these ratios with earlier ones. Results
 * in virtual time are not affected.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.cost;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
