package dev.lockstep.property;

import dev.lockstep.data.DurationText;
import dev.lockstep.fault.Fault;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run in which a check did not hold. It knows scenario and seed, which give the same run again. */
public final class ViolationError extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final transient Scenario scenario;
    private final long seed;
    private final transient Violation violation;

    ViolationError(Scenario scenario, long seed, Violation violation) {
        super(text(scenario, violation));
        this.scenario = scenario;
        this.seed = seed;
        this.violation = violation;
    }

    /** With the faults and actions behind it, as many tools show the message of a failure and nothing else. */
    private static String text(Scenario scenario, Violation violation) {
        String steps = Stream.concat(
                        scenario.faults().faults().stream().map(Fault::text),
                        scenario.administration().stream()
                                .map(action -> action.action() + " at " + DurationText.format(action.at())))
                .map(step -> "\n  " + step)
                .collect(Collectors.joining());
        return violation.textWithStacks() + (steps.isEmpty() ? "" : "\nunder" + steps);
    }

    /** The scenario of the run. */
    public Scenario scenario() {
        return scenario;
    }

    /** The seed of the run. */
    public long seed() {
        return seed;
    }

    /** The check that did not hold. */
    public Violation violation() {
        return violation;
    }
}
