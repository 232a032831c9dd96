package dev.lockstep.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a causal trace leaves out. */
class RelevanceTest {

    private static final String RAFT = """
            protocol: raft
            nodes: 5
            clients: 2
            options: {initialState: {term: 1, leader: 0}}
            workload: {openLoop: {rate: 100, start: 0s}}
            duration: 1s
            """;

    @Test
    void aFaultWithoutEffectIsOmitted() {
        Scenario scenario = Scenario.fromYaml(
                RAFT + "faults: [{partition: {at: 300ms, groups: [[0, 1]]}}, {crash: {node: 0, at: 400ms}}]");

        assertThat(Recording.followed(scenario, 1, dispatch -> true, List.of())
                        .story(16)
                        .text())
                .contains("crashes")
                .doesNotContain("network");
    }

    @Test
    void theTraceOfALossShowsThatMessageAndNoOtherOfItsSender() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: scripted-application
                nodes: 3
                clients: 0
                duration: 30s
                options: {script: '1s 0 sent id=a; 2s 0 sent id=b; 3s 1 received id=b'}
                checks: {watchdog: null, delivery: {}}
                """);

        assertThat(Recording.of(scenario, 1, null, 1_000, ProgressListener.NONE)
                        .story(8)
                        .text())
                .contains("node 0 emits sent id=a", "received id=b")
                .doesNotContain("sent id=b");
    }
}
