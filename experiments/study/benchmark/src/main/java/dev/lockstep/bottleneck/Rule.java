package dev.lockstep.bottleneck;

import java.util.Optional;

/** Detects the symptoms of one bottleneck and proposes changes that would relieve it. */
@FunctionalInterface
interface Rule {

    /** Inspects the runs of a scenario. Returns empty if the rule does not apply or finds no symptom. */
    Optional<Finding> inspect(ObservedRuns observed);
}
