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
                "raft | loss: 0.2, congestionControl: NONE | f3969cfdf1cac1d0",
                "pbft | loss: 0.2, congestionControl: NONE | 01b7369297230b09",
                "raft | bandwidth: 50kbps, congestionControl: NONE | 367827520cfe5d38",
                "raft | retransmission: {attempts: 3}, congestionControl: NONE | 20ce03b7928c22da",
                "raft | loss: 0.02 | 0d0329ee7444fdf7",
                "raft | loss: 0 | 437e5bc9445755e7"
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
