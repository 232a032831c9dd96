/**
 * Fault injection, with faults as data. A {@link dev.lockstep.fault.FaultPlan} is a list of
 * {@link dev.lockstep.fault.Fault}s that can be printed, stored and shrunk. A {@link dev.lockstep.fault.FaultInjector}
 * applies it to a run, and a {@link dev.lockstep.fault.FaultGenerator} generates random plans from a seed.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.fault;

import org.jspecify.annotations.NullMarked;
