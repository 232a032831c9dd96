package dev.lockstep.shrink;

import dev.lockstep.check.ViolationFacts;
import dev.lockstep.scenario.Violation;

/**
 * The identity of a failure: exploration reports each shape once, and shrinking preserves it. It does not depend on the
 * message, or on the nodes, indexes and times involved.
 *
 * @param check the name of the failed check
 * @param words the violated {@linkplain ViolationFacts#rule rule} and the {@linkplain ViolationFacts#site throw site},
 *     if the violation has them
 */
public record FailureShape(String check, String words) {

    /** Returns the shape of a violation. */
    public static FailureShape of(Violation violation) {
        ViolationFacts facts = violation.facts();
        return new FailureShape(violation.invariant(), (facts.rule() + " " + facts.site()).strip());
    }
}
