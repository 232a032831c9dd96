package dev.lockstep.scenario.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that fail or get no response, in a store whose limit is five seconds. */
class FailedRequestsTest {

    private static final String PAUSES = "faults=[pause: {node: 0, at: 1s, lasts: 20ms, every: 1s, times: 18}]";
    private static final String SPIKE = "costs.receiveMessage=5ms; options.givesUp=true; "
            + "workload.openLoop.rate={spike: {base: 60, peak: 500, at: 2s, lasts: 1s}}";

    private static CheckResult progress(String changes) {
        return progress(Runner.prepare(scenario(changes), 1));
    }

    private static Scenario scenario(String changes) {
        return ScenarioTree.parse("""
                protocol: neglectful
                nodes: 3
                clients: 2
                workload: {openLoop: {rate: 60, operations: {keys: {count: 10}}}}
                duration: 20s
                """).with(List.of(changes.split("; "))).bind();
    }

    private static CheckResult progress(Run run) {
        return run.execute(ProgressListener.NONE).checks().stream()
                .filter(check -> check.name().equals("progress"))
                .findFirst()
                .orElseThrow();
    }

    private static void assertFails(String changes, String reason) {
        CheckResult check = progress(changes);

        assertThat(check.status()).isEqualTo(CheckStatus.FAILED);
        assertThat(check.reason()).containsPattern(reason);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "options.fails=false",
                "options.fails=true",
                "options.fails=true; " + PAUSES,
                "faults=[crash: {node: 2, at: 1s}]",
                "options.fails=true; faults=[crash: {node: 3, at: 500ms}]",
                "options.fails=true; faults=[isolate: {node: 3, at: 500ms, lasts: 19s}]; network.ordering=DATAGRAM",
                "options.fails=true; groups=2; nodes=6; clients=4; faults=[partition: {groups: [[0, 1, 2], [3, 4, 5]], at: 500ms}]",
                "options.fails=true; options.givesUp=true; faults=[degrade: {at: 0s, lasts: 20s, delay: 1ms}]",
                "network.loss=0.02",
                "network.loss=0.02; options.givesUp=true",
                "network.loss=0.02; options.givesUp=true; options.fails=true",
                "costs.receiveMessage=5ms; workload.openLoop.rate={spike: {base: 60, peak: 500, at: 17s, lasts: 3s}}",
                "groups=2; nodes=6; clients=4",
                "faults=[slow: {node: 2, at: 1s, cpuFactor: 10000}]",
                "overrides=[{nodes: [2], costs: {receiveMessage: 100ms}}]",
                SPIKE
            })
    void aStoreThatNeglectsEveryTwentiethRequestFails(String changes) {
        assertFails("options.victims=EVERY_TWENTIETH; " + changes, "requests failed while|the load stopped");
    }

    @Test
    void aDelayExcusesNoPromptFailure() {
        Scenario scenario = scenario("options={victims: EVERY_TWENTIETH, fails: true, givesUp: true}; "
                + "faults=[degrade: {at: 0s, lasts: 20s, delay: 10ms}]");

        assertThat(progress(Runner.prepare(scenario, 1)).status()).isEqualTo(CheckStatus.FAILED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "degrade: {at: 0s, lasts: 20s, delay: 4ms}",
                "delayMessages: {type: Call, at: 0s, lasts: 20s, delay: 4ms}",
                "degrade: {at: 0s, lasts: 20s, duplicate: 0.1}",
                "degrade: {at: 0s, lasts: 20s, bandwidth: 1Gbps}",
                "degrade: {at: 0s, lasts: 20s, delay: 1ms}, degrade: {at: 1s, lasts: 1s, delay: 60ms}"
            })
    void aFaultThatIsHarmlessForTheTimeoutExcusesNone(String faults) {
        Scenario scenario =
                scenario("options={victims: EVERY_TWENTIETH, timesOut: true, givesUp: true}; faults=[" + faults + "]");

        CheckResult check = progress(Runner.prepare(scenario, 1));

        assertThat(check.status()).isEqualTo(CheckStatus.FAILED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "degrade: {at: 2s, lasts: 3s, delay: 60ms}",
                "degrade: {at: 2s, lasts: 3s, delay: {exponential: {mean: 100ms}}}",
                "degrade: {at: 2s, lasts: 3s, delay: 30ms}, degrade: {at: 3s, lasts: 3s, delay: 30ms}",
                "degrade: {at: 2s, lasts: 3s, bandwidth: 10kbps}"
            })
    void aCorrectStorePassesAlthoughAFaultMakesItsRequestsTimeOut(String faults) {
        RunResult result = Runner.run(scenario("options.givesUp=true; faults=[" + faults + "]"), 1);

        assertThat(result.operations().abandoned()).isGreaterThan(12);
        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void oneRequestInAHundredMayFail() {
        // 1,000 requests, one every 10 ms
        String rejecting = "workload.openLoop={rate: 100, arrivals: CONSTANT, start: 1s, stop: 11s}; clients=1; "
                + "options={victims: ALL, fails: true, from: 5001ms}; options.until=";

        assertThat(progress(rejecting + "5101ms").status()).isEqualTo(CheckStatus.PASSED);
        assertFails(rejecting + "5111ms", "11 of 1,000 requests");
    }

    @Test
    void nineOfAnyNumberOfRequestsMayFail() {
        String rejecting = "workload.openLoop={rate: 10, arrivals: CONSTANT, start: 1s, stop: 11s}; clients=1; "
                + "options={victims: ALL, fails: true, from: 5010ms}; options.until=";

        assertThat(progress(rejecting + "5910ms").status()).isEqualTo(CheckStatus.PASSED);
        assertFails(rejecting + "6010ms", "10 of 100 requests");
    }

    @Test
    void faultsDoNotResetTheWaitOfAGroup() {
        assertFails("options={victims: ALL, from: 3s, until: 10s}; " + PAUSES, "succeeded from 3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[crash: {node: [0, 1], at: 3s, lasts: 7s}]",
                "faults=[pause: {node: [0, 1], at: 3s, lasts: 7s}]",
                "faults=[oneWay: {from: [0], to: [1, 2], at: 3s, lasts: 7s}, oneWay: {from: [1], to: [2], at: 3s, lasts: 7s}]"
            })
    void nothingIsRequiredWithoutAQuorumThatIsLinkedBothWays(String faults) {
        Scenario scenario = scenario("options={victims: ALL, from: 3s, until: 10s}; " + faults);

        assertThat(progress(Runner.prepare(scenario, 1)).status()).isEqualTo(CheckStatus.PASSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol=gossip; network={topology: {mesh: {delay: 50ms}}, loss: 0.15}; workload={closedLoop: {thinkTime: 100ms}}",
                "protocol=raft; options={electionTimeoutMin: 150ms, electionTimeoutMax: 300ms, heartbeatInterval: 50ms}; "
                        + "workload.openLoop.rate=10; duration=45s; faults=[partition: {groups: [[0], [1], [2]], at: 3s, lasts: 14s}]"
            })
    void aCorrectStoreThatWaitsForRetransmissionsPasses(String changes) {
        assertThat(progress(changes).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void frequentCutsExcuseAnOutageOnlyForAsLongAgain() {
        String cuts =
                "faults=[partition: {groups: [[0], [1], [2]], at: 3s, lasts: 1s, every: 2s, times: 13}]; duration=120s; ";

        assertThat(progress(cuts + "options={victims: ALL, from: 3s, until: 30s}")
                        .status())
                .isEqualTo(CheckStatus.PASSED);
        assertFails(cuts + "options={victims: ALL, from: 3s, until: 115s}", "succeeded from 3");
    }

    @Test
    void gossipWhoseRoundTripExceedsItsTimeoutIsUndecided() {
        CheckResult check = progress("protocol=gossip; options.answerTimeout=1s; network.topology.mesh.delay=600ms; "
                + "workload.openLoop.rate=5; duration=40s");

        assertThat(check.status()).isEqualTo(CheckStatus.UNDECIDED);
        assertThat(check.reason()).contains("answerTimeout is shorter");
    }

    @Tag("slow")
    @Test
    void gossipDoesNotFailWhileASpikeSaturatesSomeOfItsReplicas() {
        String spike =
                "protocol=gossip; nodes=16; clients=16; network.bandwidth=2Mbps; duration=35s; workload.openLoop="
                        + "{rate: {spike: {base: 20, peak: 1000, at: 5s, lasts: 3s}}, operations: {readShare: 0, valueSize: 1KiB}}";
        assertThat(progress(spike).status()).isIn(CheckStatus.PASSED, CheckStatus.UNDECIDED);
    }

    @Test
    void aRunMayNotEndDuringTheWaitOfASingleRequest() {
        String requests = "workload={script: [{at: 1s, client: 0, kind: GET}, {at: 17s, client: 0, kind: GET}, "
                + "{at: 18s, client: 1, kind: GET}]}";

        assertThat(progress(requests + "; options={victims: ALL, from: 16s, until: 17500ms}")
                        .status())
                .isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void theIdleTimeAfterOneFailureIsNoLongWait() {
        String requests = "workload={script: [" + "{at: 1s, client: 0, kind: GET}, ".repeat(100)
                + "{at: 3s, client: 0, kind: GET}, {at: 18s, client: 0, kind: GET}]}";

        assertThat(progress(requests + "; options={victims: ALL, fails: true, from: 2s, until: 4s}")
                        .status())
                .isEqualTo(CheckStatus.PASSED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "costs.receiveMessage=20ms; workload.openLoop.rate=150",
                SPIKE,
                SPIKE + "; overrides=[{nodes: [0, 1, 2], costs: {receiveMessage: 6ms}}]",
                SPIKE + "; faults=[slow: {node: all, at: 100ms, lasts: 100ms, cpuFactor: 2}]"
            })
    void aCorrectStoreThatIsOverloadedPasses(String changes) {
        assertThat(progress(changes).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"20s", "60s", "120s"})
    void soDoesABacklogThatViewChangesReorder(String duration) {
        String unbatched =
                "protocol=pbft; nodes=4; clients=4; options.batching={maxRequests: 1, concurrentBatches: 1}; "
                        + "network.topology={regions: {names: [us-east-1, us-west-2, eu-west-1, ap-northeast-1]}}; "
                        + "workload={closedLoop: {outstanding: 16}}; duration=" + duration;

        assertThat(progress(unbatched).status()).isEqualTo(CheckStatus.PASSED);
    }

    @Test
    void soDoesABacklogWithoutABusyResource() {
        String narrowPipeline = "protocol=raft; options.replication={pipelineEntries: 1, maxBatchEntries: 1}; "
                + "network.topology.mesh.delay=50ms; duration=40s";

        assertThat(progress(narrowPipeline).status()).isEqualTo(CheckStatus.PASSED);
    }
}
