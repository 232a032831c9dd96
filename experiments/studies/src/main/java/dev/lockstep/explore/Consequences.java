package dev.lockstep.explore;

import dev.lockstep.node.Internal;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.store.Capsule;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the other failures of a shrunk run. It has no fault to spare, so they probably have the same cause as its first. */
@Internal
public final class Consequences {

    private static final int MAX_RUNS = 4;

    private Consequences() {}

    /** Returns the shapes of the violations that follow that of a capsule, if each in turn is treated as a known failure. */
    public static Set<FailureShape> of(Capsule capsule, ProgressListener progress) {
        Set<FailureShape> shapes = new LinkedHashSet<>();
        Scenario shrunk = capsule.resolvedScenario();
        // shrinking ends a run just after its violation
        Scenario scenario =
                shrunk.toBuilder().duration(shrunk.duration().multipliedBy(2)).build();
        Violation last = capsule.violation();
        while (last != null && last.isOfCheck() && shapes.size() < MAX_RUNS) {
            KnownFailure skipped = new KnownFailure(
                    "violation " + shapes.size() + " of the run",
                    Pattern.quote(last.summary() + " " + last.facts().site()),
                    last.invariant());
            scenario = scenario.toBuilder()
                    .checks(scenario.checks().withKnown(skipped))
                    .build();
            last = Runner.prepare(scenario, capsule.seed())
                    .findViolation(progress)
                    .filter(next -> shapes.add(FailureShape.of(next)))
                    .orElse(null);
        }
        return shapes;
    }
}
