package dev.lockstep.cluster;

import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.workload.OperationKinds;
import java.util.Objects;

/** Adapts the defaults of a scenario to a step test. Whatever the scenario sets itself is left as it is. */
final class StepScenario {

    /** A cluster stores all emitted events, so a livelock must end long before the usual limit. */
    private static final long EVENT_LIMIT = 5_000_000;

    private StepScenario() {}

    static Scenario of(Scenario scenario) {
        Scenario defaults = Scenario.builder(scenario.protocol()).unvalidated();
        ScenarioBuilder builder = scenario.toBuilder().checks(checks(scenario));
        if (scenario.name().equals(defaults.name())) {
            builder.name(scenario.protocol());
        }
        if (scenario.workload().equals(defaults.workload())) {
            builder.workload(OperationKinds.IDLE);
        }
        if (scenario.eventLimit() == defaults.eventLimit()) {
            builder.eventLimit(EVENT_LIMIT);
        }
        return builder.build();
    }

    private static Checks checks(Scenario scenario) {
        Checks checks = scenario.checks();
        // the watchdog would blame the protocol for messages that the test holds; each wait has a time limit instead
        if (Objects.equals(checks.watchdog(), Checks.defaults().watchdog())) {
            checks = checks.withoutWatchdog();
        }
        boolean isLinearizable = scenario.clients() > 0 && scenario.deployment().isLinearizable();
        return checks.invariants() && isLinearizable ? checks.withLinearizability() : checks;
    }
}
