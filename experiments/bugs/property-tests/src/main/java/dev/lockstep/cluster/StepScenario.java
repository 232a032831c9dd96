package dev.lockstep.cluster;

import dev.lockstep.data.UnsetFields;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioEditor;
import dev.lockstep.workload.OperationKinds;

/** Adapts the defaults of a scenario to a step test. Fields that the scenario sets explicitly are unchanged. */
final class StepScenario {

    /** A cluster stores all emitted events, so a livelock must end long before the usual limit. */
    private static final long EVENT_LIMIT = 5_000_000;

    private StepScenario() {}

    static Scenario of(Scenario scenario) {
        UnsetFields unset = scenario.unset();
        ScenarioEditor builder = scenario.edit().checks(checks(scenario));
        if (unset.contains("name")) {
            builder.name(scenario.protocol());
        }
        if (unset.contains("workload")) {
            builder.workload(OperationKinds.IDLE).window(null);
        }
        if (unset.contains("eventLimit")) {
            builder.eventLimit(EVENT_LIMIT);
        }
        return builder.build();
    }

    private static Checks checks(Scenario scenario) {
        Checks checks = scenario.checks();
        // each wait of the test has a time limit, but nothing waits for the operations of a workload
        if (!checks.hasSetWatchdog() && scenario.unset().contains("workload")) {
            checks = checks.withoutWatchdog();
        }
        if (checks.hasSetLinearizability()) {
            return checks;
        }
        // a test that turns invariants off studies a broken cluster
        return checks.invariants() && scenario.checksLinearizability()
                ? checks.withLinearizability()
                : checks.withoutLinearizability();
    }
}
