package dev.lockstep.scorecard;

import dev.lockstep.data.Comparators;
import dev.lockstep.measure.Deadline;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;

/**
 * The timing of a scorecard's runs. All times are multiples of one unit, so that protocols with long timeouts get as
 * many opportunities to elect a leader and recover as those with the defaults.
 *
 * @param unit the longest timeout of any of the protocols, and at least 2 s
 */
public record Schedule(Duration unit) {

    /** With this unit, the {@link #deadline} is the default of a scenario. */
    private static final Duration SHORTEST_UNIT = Deadline.DEFAULT.multipliedBy(2);

    static Schedule of(List<Scenario> scenarios) {
        return new Schedule(scenarios.stream()
                .flatMap(scenario -> scenario.deployment().timeouts().stream())
                .reduce(SHORTEST_UNIT, Comparators::max));
    }

    /** Returns the time at which clients start looking for the leader, before any measurement. */
    Duration connect() {
        return units(2);
    }

    Duration loadStart() {
        return units(3);
    }

    /** Returns the length of the fault-free load. */
    public Duration steadyLength() {
        return units(5);
    }

    Duration faultStart() {
        return units(4.5);
    }

    public Duration faultLength() {
        return units(5);
    }

    Duration healed() {
        return faultStart().plus(faultLength());
    }

    /** Returns whether the fault is active at a time since the start of the load. */
    boolean isInFault(double loadSeconds) {
        Duration time = loadStart().plusMillis(Math.round(loadSeconds * 1e3));
        return time.compareTo(faultStart()) >= 0 && time.compareTo(healed()) < 0;
    }

    /** Returns how long the load continues after the fault. */
    public Duration afterFault() {
        return units(5);
    }

    Duration loadStop() {
        return healed().plus(afterFault());
    }

    double loadSeconds() {
        return loadStop().minus(loadStart()).toMillis() / 1e3;
    }

    /** Returns the time at which all keys are read back, after a quiet period. */
    Duration readBack() {
        return loadStop().plus(units(3));
    }

    /** Returns the time allowed for the last operations of a run to complete. */
    Duration drain() {
        return units(3);
    }

    /** Returns the latency above which an operation does not count as served. */
    public Duration deadline() {
        return units(0.5);
    }

    private Duration units(double count) {
        return Duration.ofMillis(Math.round(unit.toMillis() * count));
    }
}
