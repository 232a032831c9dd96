package dev.lockstep.property;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScheduledAction;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.stream.Stream;

/** Thrown when a check fails in a run. It carries the scenario and seed that reproduce the run. */
public final class ViolationError extends AssertionError {

    private static final long serialVersionUID = 1L;

    private final transient Scenario scenario;
    private final long seed;
    private final transient Violation violation;

    ViolationError(Scenario scenario, long seed, Violation violation) {
        this(text(violation, steps(scenario)), scenario, seed, violation);
    }

    private ViolationError(String message, Scenario scenario, long seed, Violation violation) {
        super(message);
        this.scenario = scenario;
        this.seed = seed;
        this.violation = violation;
    }

    /** Appends the faults and actions to the violation, because many tools show only the message of a failure. */
    private static String text(Violation violation, List<String> steps) {
        return violation.textWithStacks() + (steps.isEmpty() ? "" : "\nunder\n  " + String.join("\n  ", steps));
    }

    /** Returns a copy whose message has one line for the violation and one for the faults and actions. */
    ViolationError abridged() {
        List<String> steps = steps(scenario);
        String under = steps.isEmpty() ? "" : "\nunder " + Abridge.oneLine(String.join("; ", steps));
        return new ViolationError(Abridge.oneLine(violation.text()) + under, scenario, seed, violation);
    }

    static List<String> steps(Scenario scenario) {
        return Stream.concat(
                        scenario.faults().faults().stream().map(fault -> fault.text(scenario.cluster())),
                        scenario.administration().stream().map(ScheduledAction::text))
                .toList();
    }

    /** Returns the scenario of the failed run. */
    public Scenario scenario() {
        return scenario;
    }

    /** Returns the seed of the failed run. */
    public long seed() {
        return seed;
    }

    /** Returns the failed check and the event at which it failed. */
    public Violation violation() {
        return violation;
    }
}
