/**
 * Builds and executes one run, in virtual time or on real threads.
 *
 * <p>{@code RunComponents} creates everything that does not depend on the host: network, workload, faults, observers and node
 * factories. Three classes execute them:
 *
 * <ul>
 *   <li>{@code SimulatedRun} connects them to the kernel ({@code WiredSimulation}) and runs to the end, in parallel where that
 *       cannot change the result ({@code RunDriver}, {@code PartitionPlan}).
 *   <li>{@code SteppedRun} lets a test advance the simulation and inject faults step by step.
 *   <li>{@code RealTimeRun} connects them to the real-thread host.
 * </ul>
 *
 * <p>Its types are internal. Users call {@link dev.lockstep.scenario.Runner} and {@link dev.lockstep.scenario.RealRun}.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.engine;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
