/**
 * Decides whether a wait is a bug.
 *
 * <p>{@link ClientWaits} is the table of what clients are waiting for, and {@link DisturbedTimes} the record of everything else that
 * may have kept a group from serving. The check {@code progress} judges the undisturbed times by {@link Starvation} and
 * {@link FailedRequests}, and the end of a run by {@link Probes}. The checks with deadlines, such as {@link CoreLiveness}, report an
 * {@link Overdue} wait to their {@link Excuses}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.waits;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
