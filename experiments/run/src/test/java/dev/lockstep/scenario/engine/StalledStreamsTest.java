package dev.lockstep.scenario.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected fingerprints are those of a network that keeps the complete state of every stream. */
@Tag("ci")
final class StalledStreamsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft | loss: 0.2 | 03c2a639761ce3c3",
                "pbft | loss: 0.2 | 0686f6c69c01eb45",
                "raft | bandwidth: 50kbps | 9c81c7b4e7c06b31",
                "raft | retransmission: {attempts: 3} | 44cc7b3497157aca",
                "raft | loss: 0.02, congestionControl: CUBIC | eae6fc34ac7185e1"
            })
    void theCompactFormOfACutStreamDoesNotChangeARun(String protocol, String network, String fingerprint) {
        Scenario scenario = Scenario.fromYaml("""
                protocol: %s
                nodes: 10
                duration: 12s
                workload: {openLoop: {rate: 10}}
                network: {%s}
                faults:
                  - partition: {at: 2s, lasts: 4s, groups: [0..4, rest]}
                  - crash: {node: 1, at: 4s, restartAfter: 1s}
                """.formatted(protocol, network));

        assertThat(Runner.run(scenario, 1).fingerprint()).isEqualTo(fingerprint);
    }
}
