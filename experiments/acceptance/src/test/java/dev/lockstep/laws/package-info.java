/**
 * Checks the numbers of generated runs against their raw events, and against theory.
 *
 * <p>{@code LawsTest} requires that totals add up, {@code EquivalenceTest} that equivalent scenarios agree,
 * {@code InvarianceTest} that a longer run moves no invariant metric, and {@code OrderTest} that a worse system never
 * scores better. The classes {@code Textbook*Test} bound what a fault or a protocol may cost.
 */
package dev.lockstep.laws;
