/**
 * Coverage-guided exploration: keeps the runs that reached something new, and mutates their fault plans.
 *
 * <p>{@code StepRecorder} records the steps that replicas take during a run, and {@code Corpus} keeps the runs that
 * increased coverage. {@code GuidedStrategy} either generates a new scenario or picks a corpus run. {@code PlanMutator}
 * then adds triggers, splices in the faults of another run, or branches at a rarely seen step. Mutations stay within the
 * run's {@code FaultPhase} and the protocol's fault model.
 *
 * <p>Its types are internal. Users run {@code lockstep explore}.
 */
@Internal
@NullMarked
package dev.lockstep.explore.guided;

import dev.lockstep.node.Internal;
import org.jspecify.annotations.NullMarked;
