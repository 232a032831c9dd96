/**
 * Decides whether a wait is a bug.
 *
 * <p>{@link ClientWaits} is the table of what clients are waiting for. The checks are rules over it: {@link ClientStarvation} and
 * {@link CoreLiveness} here, and {@code Watchdog} and {@code Recovery} in the parent package. A rule reports an
 * {@link Overdue} wait to its {@link Excuses}, and fails unless a row of {@link Excuse} covers it. To pass, {@code progress}
 * also needs {@link ServiceEvidence}.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.measure.waits;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
