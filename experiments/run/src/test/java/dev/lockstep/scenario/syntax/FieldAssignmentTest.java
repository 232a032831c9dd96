package dev.lockstep.scenario.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FieldAssignmentTest {

    private static ScenarioTree tree(String fields) {
        return ScenarioTree.parse("{protocol: raft, " + fields + "}");
    }

    private static Scenario withBandwidth(String bandwidth, String... assignments) {
        return tree("network: {bandwidth: " + bandwidth + "}")
                .with(List.of(assignments))
                .bind();
    }

    @Test
    void aPathFromAnErrorMessageCanBeAssignedAndRead() {
        String path = "faults[0].partition.groups[0]";
        ScenarioTree wrong = tree("faults: [partition: {groups: [400%, rest], at: 1s}]");
        assertThatThrownBy(wrong::bind).hasMessageStartingWith(path + "=");

        ScenarioTree fixed = wrong.with(List.of(path + "=40%"));

        assertThat(fixed.bind())
                .isEqualTo(tree("faults: [partition: {groups: [40%, rest], at: 1s}]")
                        .bind());
        assertThat(fixed.valueOf(path)).isNotEmpty().isEqualTo(fixed.valueOf("faults.0.partition.groups.0"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100Mbps | nodes=5 | {rate: 100Mbps}
            null | network.bandwidth=10Mbps | {rate: 10Mbps}
            100Mbps | network.bandwidth=10Mbps | {rate: 10Mbps}
            100Mbps | network.bandwidth.rate=10Mbps | {rate: 10Mbps}
            100Mbps | network.bandwidth.queue=64KiB | {rate: 100Mbps, queue: 64KiB}
            100Mbps | network.bandwidth=null | null
            {queue: 64KiB} | network.bandwidth=10Mbps | {rate: 10Mbps, queue: 64KiB}
            """)
    void aPlainRateStandsForTheRateOfABandwidth(String written, String assignment, String expected) {
        assertThat(withBandwidth(written, assignment)).isEqualTo(withBandwidth(expected));
    }

    @Test
    void aWrongPlainRateIsReportedAsItWasWritten() {
        assertThatThrownBy(() -> withBandwidth("fast")).hasMessageStartingWith("network.bandwidth=fast must be a rate");
        assertThatThrownBy(() -> withBandwidth("100")).hasMessageContaining("; or a rate with a unit");
    }
}
