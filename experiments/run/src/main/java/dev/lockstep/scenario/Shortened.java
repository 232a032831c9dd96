package dev.lockstep.scenario;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import java.time.Duration;
import java.util.List;

/**
 * A scenario whose duration was changed, and the faults that were removed because they would begin after its end.
 *
 * @param scenario the changed scenario
 * @param leftOut the removed faults
 */
public record Shortened(Scenario scenario, List<Fault> leftOut) {

    public Shortened {
        leftOut = List.copyOf(leftOut);
    }

    /**
     * Changes the duration of a scenario.
     *
     * @throws IllegalArgumentException if another field does not fit the new duration; the message names it
     */
    public static Shortened to(Duration duration, Scenario scenario) {
        List<Fault> all = scenario.faults().faults();
        List<Fault> kept =
                all.stream().filter(fault -> fault.at().compareTo(duration) < 0).toList();
        List<Fault> leftOut =
                all.stream().filter(fault -> !kept.contains(fault)).toList();
        Scenario changed =
                scenario.edit().duration(duration).faults(new FaultPlan(kept)).build();
        return new Shortened(changed, leftOut);
    }
}
