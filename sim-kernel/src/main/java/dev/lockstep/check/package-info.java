/**
 * Correctness checks. {@link dev.lockstep.check.Invariant}s are checked during a run. A
 * {@link dev.lockstep.check.History} records the operations that clients observed, and
 * {@link dev.lockstep.check.Linearizability} checks it against a sequential model.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.check;

import org.jspecify.annotations.NullMarked;
