package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StallTest {

    /** The leader is lost at 2 s, and elections take longer than any of the limits. */
    private static Recording stalled(String fault, String check) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                clients: 1
                duration: 10s
                options: {electionTimeoutMin: 20s, electionTimeoutMax: 30s, retryTimeout: 1s, initialState: {term: 1, leader: 0}}
                workload: {closedLoop: {thinkTime: 100ms}}
                """ + "faults: [" + fault + "]\nchecks: {" + check + "}");
        return Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"watchdog: 5s", "liveness: {from: 2s, within: 5s}"})
    void theExplanationSaysWhoWaitsAndWhatWasLost(String check) {
        assertThat(stalled("{crash: {node: 0, at: 2s}}", check).story(5).text())
                .contains("progress stopped at 2.", "client 3: 1 pending", "waiting since 2.", "node 0: down")
                .containsPattern("last sent \\w+Request to node \\d at 9\\.")
                .containsPattern("timers: ELECTION at")
                .containsPattern("\\d+ \\w+Request from client 3 to node 0: receiver down");
    }

    @Test
    void theExplanationNamesALateStartOfTheCheck() {
        assertThat(stalled("{crash: {node: 0, at: 2s}}", "liveness: {from: 4s, within: 5s}")
                        .story(5)
                        .text())
                .contains("healthy since 4s", "no core counts as healthy before 4.000 s (checks.liveness.from)");
    }

    @Test
    void aNodeWhoseTimeoutEndsTheRunIsNotSaidToLackATimer() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                clients: 1
                duration: 6s
                options: {retryTimeout: 3s}
                workload: {closedLoop: {thinkTime: 100ms}}
                faults: [crash: {node: leader, at: 3s}]
                checks: {liveness: {from: 3s, within: 300ms}}
                """);

        assertThat(Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE)
                        .story(5)
                        .text())
                .contains("timers: ELECTION expired at ")
                .doesNotContain("no timer is set");
    }

    @Test
    void messagesThatAnInOrderLinkStillHoldsCountAsLost() {
        assertThat(stalled("{isolate: {node: 0, at: 2s}}", "watchdog: 5s")
                        .story(5)
                        .text())
                .containsPattern("\\d+ AppendEntries from node 0 to node 1: still awaiting retransmission");
    }

    @Test
    void theDiagramMarksWhereProgressStopped() {
        Recording recording = stalled("{isolate: {node: 0, at: 2s}}", "watchdog: 5s");

        DiagramHeader.End mark =
                Objects.requireNonNull(DiagramHeader.of(recording, recording.latest(1_000), 0, List.of())
                        .violation());

        assertThat(mark.time()).isBetween(1_900_000_000L, 2_200_000_000L);
        assertThat(recording.result().virtualSeconds()).isGreaterThan(6.9);
    }
}
