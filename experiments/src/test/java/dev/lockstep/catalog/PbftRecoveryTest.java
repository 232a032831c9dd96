package dev.lockstep.catalog;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.pbft.PbftOptions;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** All replicas fall to an attacker, one after the other. */
@Tag("slow")
class PbftRecoveryTest {

    private static final Scenario ATTACKED = new PbftRecovery().scenario();

    @Tag("full")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "options.authentication=MACS",
                "options.authentication=SIGNATURES",
                "options.persistence=BLOCKING",
                "options.optimizations.tentative=true"
            })
    void whoIsRebootedAndRecoversDoesNotCountAndAllHolds(String option) {
        Scenario scenario = ScenarioTree.of(ATTACKED).with(List.of(option)).bind();
        for (long seed = 1; seed <= 3; seed++) {
            RunResult result = Runner.run(scenario, seed);
            assertPassed(result);
            assertThat(result.measures().get("recoveriesCompleted").intValue()).isEqualTo(8);
            assertThat(result.measures().get("faultyReplicasAtOnceMax").intValue())
                    .isEqualTo(1);
        }
    }

    /** Replica 3 reports checkpoint 1 to replica 0, which recovers. Once 3 is silent, every quorum needs 0. */
    @Test
    void aFalseCheckpointInAnEstimationDoesNotStopService() {
        Scenario scenario = Scenario.fromYaml("""
        protocol: pbft
        options:
          batching: {maxBytes: 500, inlineBytes: 0}
          log: {checkpointInterval: 32, watermarkDistance: 128}
          optimizations: {digestReplies: false}
          viewChangeTimeout: 600ms
          statusInterval: 200ms
          clients: {lanes: 16, retryTimeout: 1.8s}
          recovery: {period: 2.4s}
        nodes: 5
        clients: 2
        network: {topology: {mesh: {delay: {uniform: {min: 1.45ms, max: 29ms}}}}, ordering: DATAGRAM}
        workload:
          phases:
            - closedLoop:
                outstanding: 2
                thinkTime: 5.4s
                start: 0s
                stop: 90s
                operations: {keys: {count: 3}, readShare: 0.5, valueSize: 20B}
            - closedLoop:
                outstanding: 1
                thinkTime: 2ms
                start: 7m48.9842s
                stop: 7m48.9852s
                operations: {keys: {count: 20}, readShare: 0.5, valueSize: 300B}
        preload: {records: 30, valueSize: 1B}
        faults:
          - byzantine: {node: 3, at: 0s, lasts: 90s, behaviour: equivocation}
          - byzantine: {node: 3, at: 90s, behaviour: silent}
          - roundPartitions: {at: 0s, lasts: 90s, nodes: [1, 2, 0, 4]}
          - trigger:
              when: SYNC
              nodes: [1, 2, 0, 4]
              at: 0s
              lasts: 90s
              nth: 5
              times: 120
              delay: 485us
              inject: [crash: {node: self, at: 0s, restartAfter: 2.2ms, disk: KEEP}]
          - heal: {at: 90s}
        duration: 14m8.9684s
        checks: {watchdog: null, synchronousHop: 91.7ms}
        """);

        assertPassed(Runner.run(scenario, -8060179409205576695L));
    }

    @Test
    void withoutRecoveryAgreementBreaksAndTheTwoThatFellFirstAreNamed() {
        Scenario scenario = PbftRecovery.withoutRecovery(ATTACKED);
        assertThat(scenario.faults().faults()).noneMatch(PbftRecoveryTest::isReboot);
        assertThat(Runner.run(scenario, 1).violations())
                .hasSize(1)
                .extracting(Violation::detail)
                .allSatisfy(detail -> assertThat(detail)
                        .contains("replicas 0, 1 voted for different batches in the same slot")
                        .contains("faulty in this run: replicas 0, 1; the fault plan exceeds f = 1 of n = 4"));
    }

    @Tag("full")
    @Test
    void rebootsAloneDoNotMakeALiarCorrect() {
        Scenario scenario = ScenarioTree.of(ATTACKED)
                .with(List.of("options.recovery.period=0s"))
                .bind();
        assertThat(Runner.run(scenario, 1).measures()).doesNotContainKey("recoveriesCompleted");
        assertThat(((PbftOptions) scenario.options()).recovery().period()).isZero();
    }

    @Test
    void recoveryNeedsADiskAndAPeriodThatIsNotNegative() {
        assertThatThrownBy(() -> ScenarioTree.of(ATTACKED)
                        .with(List.of("options.persistence=MEMORY"))
                        .bind())
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("options.recovery.period=12s must be 0 with persistence=MEMORY");
        assertThatThrownBy(() -> ScenarioTree.of(ATTACKED)
                        .with(List.of("options.recovery.period=-1s"))
                        .bind())
                .hasMessageContaining("recovery.period");
    }

    private static boolean isReboot(Fault fault) {
        return fault instanceof NodeFault.Reboot;
    }
}
