package dev.lockstep.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** SWIM with its defaults among fewer members than it would ask for help and for confirmation. */
class SwimFewMembersTest {

    private static double meanDetectionSeconds(int nodes, String options, int runs) {
        Scenario scenario = Scenario.fromYaml("{protocol: swim, nodes: " + nodes
                + ", clients: 0, duration: 45s, options: " + options + ", faults: [{crash: {node: 1, at: 5300ms}}]}");
        return IntStream.rangeClosed(1, runs)
                .mapToObj(seed -> Runner.run(scenario, seed).measures())
                .peek(measures -> assertThat(measures).containsEntry("crashesDetected", 1L))
                .mapToDouble(
                        measures -> measures.get("firstDetectionMeanSeconds").doubleValue())
                .average()
                .orElseThrow();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void dynamicSuspicionDelaysNothingThatNobodyCanConfirm(int nodes) {
        // the equality is exact, so it needs no large sample
        assertThat(meanDetectionSeconds(nodes, "{}", 40))
                .isEqualTo(meanDetectionSeconds(nodes, "{lifeguard: {dynamicSuspicion: false}}", 40));
    }

    /**
     * Each of the two others has its turn with the crashed one and the healthy one in an order that is drawn for each two
     * periods, so that 1, 2, 2 or 3 periods lie between two probes of the crashed one. The next of both begins 67/96 periods
     * after the crash in the mean; it takes a period to fail, and the suspicion takes four. The standard error is below 0.03.
     */
    @Tag("ci")
    @Test
    void amongThreeACrashIsDetectedWithinTheTimeOfTheFormula() {
        assertThat(meanDetectionSeconds(3, "{}", 400)).isCloseTo(67 / 96.0 + 1 + 4, within(0.12));
    }
}
