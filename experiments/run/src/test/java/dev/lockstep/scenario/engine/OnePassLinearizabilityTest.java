package dev.lockstep.scenario.engine;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.measure.linearizability.HistoryRecorder;
import dev.lockstep.measure.linearizability.StaleReads;
import dev.lockstep.protocol.ClientEvent;
import dev.lockstep.protocol.KeyValueOperation.Get;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Runs of Raft and PBFT prove linearizability in one pass, and have the same result if they need the full checker. */
class OnePassLinearizabilityTest {

    private static final String LOAD = """
            duration: 4s
            workload: {openLoop: {rate: 200, start: 0s, operations: {keys: {count: 3}, writes: {put: 1, append: 0.1, compareAndSet: 1, delete: 1}}}}
            """;
    private static final String FAULTS = "randomFaults: {from: 500ms, healAt: 3s, lasts: 400ms%s}\n";

    private static final Scenario STALE = Scenario.fromYaml("""
            protocol: raft
            clients: 5
            duration: 3s
            options: {reads: {mode: LOCAL_STALE}}
            nodes: 3
            faults: [{degrade: {at: 2s, from: [0, 1, 2], to: [0, 1, 2], delay: 50ms}}]
            workload: {openLoop: {rate: 500, start: 0s, operations: {keys: {count: 1}}}}
            checks: {linearizability: true}
            """);

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: raft",
                "protocol: raft\noptions: {reads: {mode: FOLLOWER_READ_INDEX}}",
                "protocol: raft\nnodes: 6\ngroups: 2\nclients: 4",
                "protocol: pbft",
                "protocol: pbft\noptions: {optimizations: {tentative: true, readOnly: true}}"
            })
    void aCorrectRunUnderFaultsNeedsNoFullChecker(String cluster) {
        String byzantine = cluster.contains("pbft") ? ", byzantine: {replicas: 1, faults: 2}" : "";
        SimulatedRun run = new SimulatedRun(
                Scenario.fromYaml(LOAD + FAULTS.formatted(byzantine) + cluster).resolve(1),
                List.of(new HistoryRecorder()),
                Duration.ZERO);

        assertThat(run.execute(ProgressListener.NONE).checked()).contains("linearizability");
        assertThat(hasFallenBack(run)).isFalse();
    }

    @Test
    void aProvenHistoryHasNoStaleReads() {
        RunResult result = Runner.run(Scenario.fromYaml("{protocol: raft, duration: 2s}"), 1);
        assertThat(json(result).findValue(StaleReads.SHARE).toString()).isEqualTo("0.0");
    }

    @Test
    void aViolationIsTheSameWhetherTheRunIsRepeatedOrNot() {
        Run exposed = Runner.prepare(STALE, 1);
        exposed.simulation();
        JsonNode expected = json(exposed.execute(ProgressListener.NONE));
        assertThat(expected.at("/violations/0/invariant").asString("")).isEqualTo("linearizability");
        assertThat(expected.findValue(StaleReads.SHARE).asDouble(0)).isPositive();

        SimulatedRun ahead = new SimulatedRun(STALE.resolve(1), List.of(), Duration.ZERO);
        ahead.threads(2);
        ahead.driver().longRunEvents(0);
        assertThat(json(ahead.execute(ProgressListener.NONE))).isEqualTo(expected);

        HistoryRecorder recorder = new HistoryRecorder();
        RunResult observed = Runner.prepare(STALE, 1, List.of(recorder)).execute(ProgressListener.NONE);
        assertThat(json(observed)).isEqualTo(expected);
        assertThat(recorder.history().entries())
                .hasSize((int) observed.operations().invoked());
    }

    @Test
    void whatACallerDoesToARunInProgressIsChecked() {
        Run run = Runner.prepare(Scenario.fromYaml("{protocol: raft, duration: 2s}"), 1);
        int client = run.scenario().nodes();
        RunResult result = run.execute((nowNanos, endNanos, events) -> {
            if (nowNanos == endNanos / 2) {
                run.simulation().publish(client, new ClientEvent.Invoked(1L << 30, new Get("other")));
                run.simulation().publish(client, new ClientEvent.Succeeded(1L << 30, new Outcome(true, Value.of("x"))));
            }
        });
        assertThat(result.violations())
                .singleElement()
                .satisfies(violation ->
                        assertThat(violation.detail()).startsWith("no order of the operations on key other"));
    }

    @Test
    void raftDoesNotClaimLinearizabilityForLocalReads() {
        RunResult result =
                Runner.run(STALE.toBuilder().checks(Checks.defaults()).build(), 1);
        assertPassed(result);
        assertThat(result.checked()).doesNotContain("linearizability");
    }

    private static boolean hasFallenBack(SimulatedRun run) {
        return run.driver().wired().components().streamedCheck().orElseThrow().hasFallenBack();
    }

    private static JsonNode json(RunResult result) {
        return ((ObjectNode) LockstepMapper.json().toTree(result)).without(List.of("wallSeconds", "cpuSeconds"));
    }
}
