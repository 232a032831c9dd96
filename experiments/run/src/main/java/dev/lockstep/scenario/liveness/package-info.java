/**
 * Evaluates the assumptions under which a scenario owes progress.
 *
 * <p>{@link RunExcuses} has the evidence for each row of {@link dev.lockstep.measure.waits.Excuse}, and {@link ResourceLoad} is its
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
