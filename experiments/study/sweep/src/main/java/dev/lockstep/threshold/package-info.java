/**
 * Pass/fail thresholds on metrics. {@link dev.lockstep.threshold.Thresholds} checks results against bounds such as
 * {@code latency.p95<500ms} or {@code failed<1%}, which determines the exit code of a command.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.threshold;

import org.jspecify.annotations.NullMarked;
