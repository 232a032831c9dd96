package dev.lockstep.laws;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.KeyedDraw;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** After a partition has healed, a broadcast overlay is whole again, from a LAN to a round trip of 600 ms and more. */
@Tag("slow")
class TextbookOverlayTest {

    private static final List<String> PARTITIONS = List.of(
            "partition: {at: 15s, lasts: 45s, groups: [50%, rest]}",
            "partition: {at: 15s, lasts: 45s, groups: [30%, 30%, rest]}",
            "partition: {at: 15s, lasts: 45s, groups: [[0, 1], rest]}, crash: {nodes: 2..3, at: 40s}");

    @ParameterizedTest
    @CsvSource({"100us, 0", "100us, 0.02", "40ms, 0", "40ms, 0.02", "300ms, 0", "300ms, 0.02", "600ms, 0", "600ms, 0.02"
    })
    void broadcastsReachAllNodesAgain(String delay, double loss) {
        for (long seed : LawsTest.seeds(1, 10)) {
            for (String faults : PARTITIONS) {
                KeyedDraw draw = LawScenarios.draw(seed);
                String choice = delay + loss + faults;
                String yaml = """
                        protocol: broadcast
                        nodes: %d
                        options: {dissemination: %s, retryTimeout: 3s}
                        network: {topology: {mesh: {delay: %s}}, ordering: DATAGRAM, loss: %s}
                        workload: {openLoop: {rate: 2, start: 90s, stop: 110s}}
                        faults: [%s]
                        duration: 130s
                        """.formatted(
                                draw.oneOf("nodes" + choice, List.of(5, 8, 16, 40)),
                                draw.oneOf("dissemination" + choice, List.of("TREE", "FLOOD")),
                                delay,
                                loss,
                                faults);
                RunResult result = Runner.run(Scenario.fromYaml(yaml), seed);

                assertPassed(result);
                assertThat(result.measures().get("overlayParts").intValue())
                        .as("seed %d of%n%s", seed, yaml)
                        .isEqualTo(1);
                assertThat(result.measures().get("reliability").doubleValue())
                        .as("seed %d of%n%s", seed, yaml)
                        .isGreaterThanOrEqualTo(loss == 0 ? 1 : 0.95);
            }
        }
    }
}
