package dev.lockstep.explore.hunt;

import dev.lockstep.check.Invariant;
import dev.lockstep.check.InvariantViolation;
import dev.lockstep.host.Observer;
import dev.lockstep.node.Internal;
import dev.lockstep.node.ProtocolEvent;
import dev.lockstep.scenario.KnownFailure;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.store.Capsule;
import java.util.LinkedHashSet;
import java.util.List;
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
                shrunk.edit().duration(shrunk.duration().multipliedBy(2)).build();
        Set<FailureShape> ofInvariants = new LinkedHashSet<>();
        Violation last = capsule.violation();
        while (last != null && last.isOfCheck() && shapes.size() < MAX_RUNS) {
            KnownFailure skipped = new KnownFailure(
                    "violation " + shapes.size() + " of the run",
                    Pattern.quote(KnownFailure.textOf(last)),
                    last.invariant());
            scenario =
                    scenario.edit().checks(scenario.checks().withKnown(skipped)).build();
            List<Observer> observers = scenario.deployment().invariants().stream()
                    .<Observer>map(check -> new ContinuedCheck(check, ofInvariants))
                    .toList();
            last = Runner.prepare(scenario, capsule.seed(), observers)
                    .findViolation(progress)
                    .filter(next -> shapes.add(FailureShape.of(next)))
                    .orElse(null);
        }
        shapes.addAll(ofInvariants);
        return shapes;
    }

    /** Collects every violation of a check. One check may combine many invariants, and a known failure ends all of them. */
    private static final class ContinuedCheck implements Observer {

        private final Invariant check;
        private final Set<FailureShape> shapes;
        private boolean isBroken;

        ContinuedCheck(Invariant check, Set<FailureShape> shapes) {
            this.check = check;
            this.shapes = shapes;
        }

        @Override
        public List<Class<? extends ProtocolEvent>> interests() {
            return check.interests();
        }

        @Override
        public boolean isDeferrable() {
            return check.isDeferrable();
        }

        @Override
        public void observe(long timeNanos, int node, ProtocolEvent event) {
            try {
                if (!isBroken) {
                    check.observe(timeNanos, node, event);
                }
            } catch (InvariantViolation violation) {
                shapes.add(FailureShape.of(new Violation(
                        violation.invariant(), violation.detail(), 0, timeNanos, node, violation.facts())));
            } catch (RuntimeException inconsistentAfterViolation) {
                isBroken = true;
            }
        }
    }
}
