/**
 * Evaluates the assumptions under which a scenario owes progress.
 *
 * <p>{@link ScenarioLimits} derives the time limits. {@link RunLoad} says when nodes were saturated, and {@link ResourceLoad} is its
 * only reader of queues. {@link HealingTimes} computes when faults stop having an effect, and {@link Environment} estimates the speed of
 * network, CPUs and disks.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.liveness;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
