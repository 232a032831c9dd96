/**
 * Minimizes counterexamples. Given a failing run, it tries simpler scenarios with the same and other seeds, and returns the
 * simplest one found that fails in the same way. Randomness is keyed, so removing a fault or a client does not change
 * unrelated random values.
 *
 * <p>Its types are internal.
 */
@NullMarked
package dev.lockstep.shrink;

import org.jspecify.annotations.NullMarked;
