/**
 * The growth benchmark, which finds scaling cliffs in the simulator and in protocols. A {@link dev.lockstep.growth.GrowthPlan}
 * derives the scenarios of a protocol, {@link dev.lockstep.growth.GrowthBenchmark} measures their CPU time and live heap, and a
 * {@link dev.lockstep.growth.GrowthRow} flags what grows faster than the work. A plug-in needs no code for it.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.growth;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
