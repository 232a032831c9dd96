/**
 * Property-based tests of protocols with jqwik, which the application adds as its own dependency. Annotate a test class
 * with {@code @Domain(LockstepDomain.class)}, and jqwik generates scenarios with fault plans, runs them, and shrinks a
 * failure to a small counterexample:
 *
 * <pre>{@code
 * @Domain(LockstepDomain.class)
 * class RaftSafetyTest {
 *     @Property(tries = 200)
 *     void noFaultsBreakSafety(@ForAll @Simulated(protocol = "raft") Scenario scenario, @ForAll long seed) {
 *         Simulations.check(scenario, seed);
 *     }
 * }
 * }</pre>
 *
 * <p>A failure writes a capsule (a reproduction file). The last line of output is the command that replays it.
 *
 * <p>{@link dev.lockstep.property.Exploration} and {@link dev.lockstep.property.Simulations#replay} work without jqwik.
 *
 * <p>Its public types are for users.
 */
@NullMarked
package dev.lockstep.property;

import org.jspecify.annotations.NullMarked;
