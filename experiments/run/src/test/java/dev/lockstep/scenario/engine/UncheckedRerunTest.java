package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.kernel.Simulation;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The load that excuses a wait is measured in a repeat without checks, which must be the same run. */
class UncheckedRerunTest {

    @ParameterizedTest
    @ValueSource(strings = {"checks.linearizability=true", "checks.recovery=5s", "checks.synchronousHop=50ms"})
    void aFaultWhoseRoleIsVacantHasTheSameEffectWithoutTheChecks(String check) {
        Scenario scenario = ScenarioTree.parse("""
                protocol: raft
                workload: {rate: 20}
                faults: [crash: {node: leader, at: 1ms, restartAfter: 1s}]
                duration: 5s
                """).with(List.of(check)).bind();
        WiredSimulation wired = WiredSimulation.of(scenario, 1, Duration.ZERO, List.of());
        long untilNanos = Duration.ofSeconds(4).toNanos();

        try (Simulation checked = wired.simulation();
                Simulation unchecked = wired.components().rerunUnchecked().simulation()) {
            checked.runUntil(untilNanos);
            unchecked.runUntil(untilNanos);

            assertThat(unchecked.fingerprint()).isEqualTo(checked.fingerprint());
        }
    }
}
