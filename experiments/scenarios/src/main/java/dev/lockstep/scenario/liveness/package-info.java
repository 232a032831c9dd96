/**
 * Evaluates the assumptions under which a scenario owes progress.
 *
 * <p>{@link RunExcuses} has the evidence for each row of {@link dev.lockstep.measure.waits.Excuse}, and {@link ResourceLoad} is its
 * only reader of queues.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.liveness;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
