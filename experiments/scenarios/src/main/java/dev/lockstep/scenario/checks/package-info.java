/**
 * Decides which checks apply to a run, with which time limits, and records their outcomes.
 *
 * <p>{@code RunChecks} and {@code LivenessChecks} create the checks that a scenario enables. {@code CheckLedger} lists every
 * check as passed, failed, undecided or not run, and all verdicts derive from it.
 *
 * <p>Liveness is owed only under assumptions, which the other classes evaluate: {@code FaultModel} states the faults that a
 * protocol tolerates, {@code HealingTimes} computes when faults stop having an effect, {@code Environment} estimates the speed
 * of network, CPUs and disks, and {@code SynchronyMonitor} and {@code OverloadDetector} distinguish overload from a bug.
 *
 * <p>Its types are internal. Users configure {@link dev.lockstep.scenario.Checks}.
 */
@Internal
@NullMarked
package dev.lockstep.scenario.checks;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
