package dev.lockstep.scenario.checks;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The default check {@code progress}, on a store whose limit is the minimum of five seconds. */
class ClientStarvationTest {

    private static CheckResult progress(String... changes) {
        Scenario scenario = ScenarioTree.parse("""
                protocol: neglectful
                nodes: 3
                clients: 2
                workload: {openLoop: {rate: 60}}
                duration: 20s
                """).with(List.of(changes)).bind();
        return progress(scenario);
    }

    private static CheckResult progress(Scenario scenario) {
        return Runner.run(scenario, 1).checks().stream()
                .filter(check -> check.name().equals("progress"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aStoreThatServesEveryClientPasses() {
        assertThat(progress().status()).isEqualTo(CheckStatus.PASSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {victims: ALL}                      | of client 3 succeeded
            {victims: ALL, fails: true}         | of client 3 succeeded
            {victims: ONE_CLIENT}               | of client 4 succeeded
            {victims: ONE_CLIENT, fails: true}  | of client 4 succeeded
            {victims: READS}                    | no get of client
            {victims: READS, fails: true}       | no get of client
            {victims: WRITES, fails: true}      | no put of client
            {victims: ALL, from: 13s}           | succeeded from 13
            {victims: ONE_CLIENT, from: 13s}    | client 4 succeeded from 13
            {victims: ONE_CLIENT, until: 10s}   | of client 4 succeeded
            """)
    void anUnservedClientFailsTheRun(String options, String symptom) {
        CheckResult check = progress("options=" + options);

        assertThat(check.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(check.reason()).contains(symptom, "checks.watchdog");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "workload={closedLoop: {thinkTime: 50ms}}",
                "workload={openLoop: {rate: 1}}",
                "network.loss=0.01",
                "faults=[crash: {node: 2, at: 2s}]",
                "faults=[pause: {node: 2, at: 2s, lasts: 17s}]",
                "faults=[partition: {groups: [[0], [1], [2]], at: 2s, lasts: 2s}]",
                "faults=[crash: {node: 3, at: 2s}]",
                "checks.watchdog=100ms"
            })
    void soDoesOneThatTheFaultsAndTheLoadDoNotExplain(String change) {
        assertThat(progress("options.victims=ONE_CLIENT", change).status()).isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void faultsInOneGroupDoNotExcuseAnother() {
        CheckResult check = progress(
                "options.victims=ONE_CLIENT",
                "groups=2",
                "nodes=6",
                "clients=4",
                "faults=[pause: {node: 0, at: 1s, lasts: 1s, every: 2s, times: 9}]");

        assertThat(check.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(check.reason()).contains("in group 1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "duration=4s",
                "options.from=17s",
                "options.timeout=3s",
                "checks.watchdog=2m",
                "faults=[isolate: {node: 4, at: 1s}]",
                "faults=[crash: {node: 1, at: 1s}, crash: {node: 2, at: 1s}]",
                "faults=[slow: {node: 0, at: 1s, cpuFactor: 100}]",
                "faults=[isolate: {node: 2, at: 1s}]",
                "network.loss=0.5"
            })
    void aWaitThatIsTooShortOrMayBeExplainedFailsInTheCalmPhase(String change) {
        CheckResult check = progress("options.victims=ONE_CLIENT", change);

        assertThat(check.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(check.reason()).startsWith("the load stopped at");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[isolate: {node: 4, at: 2s, lasts: 12s}]",
                "faults=[crash: {node: 4, at: 2s}]",
                "faults=[crash: {node: 4, at: 2s, lasts: 1s}]",
                "faults=[crash: {node: all, at: 2s, lasts: 12s}]",
                "options={victims: ALL, until: 4s}",
                "workload={openLoop: {rate: 0.2}}",
                "workload={openLoop: {rate: 60, stop: 3s}}",
                "workload.openLoop.operations.writes={put: 1, append: 1}"
            })
    void aClientThatIsServedWheneverItCanBePasses(String change) {
        assertThat(progress(change).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aClientThatIsIdleAfterALostRequestIsNotStarved() {
        CheckResult check = progress(
                "network.ordering=DATAGRAM",
                "faults=[isolate: {node: 3, at: 1s, lasts: 1s}]",
                "workload={script: [{at: 1500ms, client: 0, kind: GET}, {at: 19s, client: 0, kind: GET}]}");

        assertThat(check.status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void aRequestThatAFaultHasLostMustNotBlockAClientOfAProtocolThatToleratesFaults() {
        String[] changes = {
            "network.ordering=DATAGRAM",
            "workload={closedLoop: {thinkTime: 50ms}}",
            "faults=[isolate: {node: 4, at: 2s, lasts: 1s}]"
        };
        Scenario claimsNothing = ScenarioTree.parse("{protocol: echo, nodes: 3, clients: 2, duration: 30s}")
                .with(List.of(changes))
                .bind();

        assertThat(progress(changes).status()).isEqualTo(CheckStatus.FAILED);
        assertThat(progress(claimsNothing).status()).isEqualTo(CheckStatus.PASSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[pause: {node: 2, at: 1s, lasts: 3s}]",
                "faults=[pause: {node: 2, at: 1s, lasts: 29s}]",
                "faults=[clock: {node: 2, at: 1s, step: 1ms}]",
                "network.bandwidth={rate: 200kbps}"
            })
    void queuesOutsideTheWaitOrTheQuorumDoNotExcuseAStall(String change) {
        assertThat(progress("options={victims: ALL, from: 20s}", "duration=30s", change)
                        .status())
                .isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void frequentShortFaultsDoNotExcuseALongWait() {
        CheckResult check = progress(
                "options={victims: ONE_CLIENT, from: 2s, until: 18s}",
                "faults=[pause: {node: 2, at: 1s, lasts: 100ms, every: 2s, times: 9}]");

        assertThat(check.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(check.reason()).contains("of client 4 succeeded from 2");
    }

    @Test
    void aDiskThatCannotKeepUpWithTheWritesIsNoViolationWhileReadsAreServed() {
        CheckResult check = progress(Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                clients: 1
                options: {electionTimeoutMin: 1s, giveUpAfter: 1s, reads: {mode: LOCAL_STALE}, initialState: {term: 1, leader: 0}}
                workload: {openLoop: {rate: 100, operations: {readShare: 0.95, valueSize: 100kB}}}
                disk: {writeByteNanos: 6000}
                """));

        assertThat(check.status()).isEqualTo(CheckStatus.PASSED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{recovery: 10s}", "{liveness: {from: 3s, within: 20s}}"})
    void aSyncThatOutlastsOverlappingSlowFaultsIsNoViolation(String checks) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 1
                clients: 1
                options: {initialState: {term: 1, leader: 0}}
                workload: {script: [{at: 1s, client: 0, kind: PUT, key: k, value: a}, {at: 5s, client: 0, kind: GET, key: k}]}
                faults:
                  - slow: {node: 0, at: 900ms, lasts: 1s, diskFactor: 500}
                  - overload: {nodes: [0], at: 1s, lasts: 100ms, cpuFactor: 1, diskFactor: 500}
                checks: %s
                """.formatted(checks));

        assertPassedExcept(Runner.run(scenario, 1), "progress", "recovery", "liveness");
    }
}
