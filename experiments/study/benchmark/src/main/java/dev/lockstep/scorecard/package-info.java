/**
 * The scorecard: several protocols measured in one environment. A {@link dev.lockstep.scorecard.ScorecardPlan} derives the
 * scenarios, {@link dev.lockstep.scorecard.ScorecardExecution} runs a trial for each protocol, experiment and seed, and each
 * trial yields values of some {@link dev.lockstep.scorecard.Criterion criteria}. Everything is measured at the clients or by
 * the host, so a plug-in needs no code for it. Every simulated run is an ordinary scenario that a capsule can replay.
 * A costly protocol gets neither a lower load nor fewer seeds, because that would change the results.
 *
 * <p>Its types are internal.
 */
@Internal
@NullMarked
package dev.lockstep.scorecard;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
