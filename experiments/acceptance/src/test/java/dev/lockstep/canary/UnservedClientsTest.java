package dev.lockstep.canary;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cluster.TestCluster;
import dev.lockstep.debug.Debugger;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.story.Recording;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What entry points need in order to fail a store that leaves clients unserved. */
class UnservedClientsTest {

    private static final String OPEN_LOOP = "{openLoop: {rate: 10, start: 0s}}";
    private static final Duration SHORT = Duration.ofSeconds(1);

    @Test
    void aClosedLoopWhoseOperationsFailAtOnceReachesTheEndOfTheRun() {
        Scenario scenario = store(Defect.FAILS_EVERYTHING, "{closedLoop: {}}").toBuilder()
                .eventLimit(100_000)
                .build();

        assertThat(Runner.run(scenario, 1).violations())
                .extracting(Violation::invariant)
                .containsExactly("progress");
    }

    @Test
    void aRunOfOneSecondHasAVerdict() {
        assertThat(runBriefly(Defect.SILENT_TO_ONE_CLIENT).status()).isEqualTo(CheckStatus.FAILED);
        assertPassed(runBriefly(Defect.NONE));
    }

    @Test
    void aStepTestThatEndsBeforeTheLimitFailsInItsCalmPhase() {
        TestCluster cluster = TestCluster.start(store(Defect.SILENT_TO_ONE_CLIENT, OPEN_LOOP));
        cluster.runFor(SHORT);

        assertThatThrownBy(cluster::close).hasMessageContainingAll("violation of progress", "the load stopped at 1s");
    }

    @Test
    void theExplanationAndTheDebuggerShowTheCalmPhase() {
        Scenario scenario = store(Defect.SILENT_TO_ONE_CLIENT, OPEN_LOOP).toBuilder()
                .duration(SHORT)
                .build();
        Recording recording = Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE);
        Violation violation = recording.result().violations().getFirst();

        assertThat(recording
                        .event(recording.result().events() + 1)
                        .orElseThrow()
                        .toString())
                .contains("the calm phase begins");
        assertThat(recording.story(5).text()).contains("progress stopped at 0.", "client 4: ");
        try (Debugger debugger = Debugger.of(scenario, 1)) {
            debugger.toEvent(violation.event());
            assertThat(debugger.isAtEnd()).isTrue();
            assertThat(debugger.violation()).hasMessageContaining(violation.detail());
        }
    }

    @Test
    void aStepTestFailsIfItsWorkloadIsNotServed() {
        TestCluster cluster = TestCluster.start(store(Defect.SILENT, OPEN_LOOP));
        cluster.runFor(Duration.ofSeconds(10));

        assertThatThrownBy(cluster::close).hasMessageContaining("violation of progress");
    }

    @Test
    void aStepTestThatDropsMessagesDoesNotBlameTheProtocol() {
        TestCluster cluster = TestCluster.start(store(Defect.NONE, OPEN_LOOP));
        cluster.runFor(SHORT);
        cluster.messages().to(0).drop();
        cluster.runFor(Duration.ofMinutes(3));

        assertThat(cluster.finish().checks())
                .filteredOn(check -> check.name().equals("progress"))
                .singleElement()
                .returns(CheckStatus.NOT_RUN, CheckResult::status)
                .returns("the test held or dropped messages", CheckResult::reason);
    }

    private static RunResult runBriefly(Defect defect) {
        return Runner.run(store(defect, OPEN_LOOP).toBuilder().duration(SHORT).build(), 1);
    }

    private static Scenario store(Defect defect, String workload) {
        return Scenario.fromYaml(
                "{protocol: canary, nodes: 3, clients: 2, options: {defect: %s}, workload: %s, duration: 10s}"
                        .formatted(defect, workload));
    }
}
