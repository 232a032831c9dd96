package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.DurationText;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeoutsTest {

    /** PBFT needs eight round trips, if they take longer than 1 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1ms   | {}                                                     | [1s] [1s] [1s]
            250ms | {}                                                     | [4s] [4s] [4s]
            250ms | {persistence: BLOCKING}                                | [4s] [4s] [4s]
            250ms | {electionTimeoutMin: 2s, electionTimeoutMax: 4s}       | [2s] [4s] [1.5s]
            1ms   | {electionTimeoutMin: 200ms, electionTimeoutMax: 900ms} | [200ms, 900ms] [1s] [1s]
            """)
    void allColumnsHaveTheSameTimeoutUnlessTheUserSetsOne(String delay, String ofRaft, String expected) {
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "pbft", "gossip"))
                .environment(Scenario.fromYaml(
                        "{protocol: raft, nodes: 4, options: %s, network: {latency: %s}}".formatted(ofRaft, delay)))
                .build();

        assertThat(plan.contenders().stream()
                        .map(column -> new Timeouts(column.scenario())
                                .values().stream()
                                        .map(DurationText::format)
                                        .toList()
                                        .toString())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }
}
