package dev.lockstep.scenario.engine;

import dev.lockstep.golden.Golden;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected fingerprints are those of a network that keeps the complete state of every stream. */
@Tag("ci")
final class StalledStreamsTest {

    private static final Golden GOLDEN = Golden.of(StalledStreamsTest.class);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft | loss: 0.2, congestionControl: NONE",
                "pbft | loss: 0.2, congestionControl: NONE",
                "raft | bandwidth: 50kbps, congestionControl: NONE",
                "raft | retransmission: {attempts: 3}, congestionControl: NONE",
                "raft | loss: 0.02",
                "raft | loss: 0"
            })
    void theCompactFormOfACutStreamDoesNotChangeARun(String protocol, String network) {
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

        GOLDEN.verify(protocol + ", " + network, Runner.run(scenario, 1).fingerprint());
    }
}
