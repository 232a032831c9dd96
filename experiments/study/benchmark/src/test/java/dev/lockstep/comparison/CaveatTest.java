package dev.lockstep.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Arms;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import java.util.List;
import org.junit.jupiter.api.Test;

class CaveatTest {

    private static final ScenarioTree RAFT = ScenarioTree.parse(
            "{protocol: raft, nodes: 3, clients: 2, duration: 4s, workload: {openLoop: {rate: 20, start: 3s}}}");

    private static PairedComparison against(String change) {
        SweepExecution execution = new Arms()
                .add("a", RAFT.bind())
                .add("b", RAFT.with(List.of(change)).bind())
                .prepare(Seeds.range(1, 4), 1);
        PairedComparison comparison = new PairedComparison(execution.plan());
        execution.run(comparison);
        return comparison;
    }

    @Test
    void anAliasFindsTheDifferenceAndAnUnknownNameIsRejected() {
        PairedComparison runs = against("network.topology={mesh: {delay: 5ms}}");
        ArmComparison comparison = runs.compare(List.of("latency.p50"));

        assertThat(comparison).isEqualTo(runs.compare(List.of("latencyP50Millis", "latency.p50")));
        assertThat(comparison.findings()).hasSize(1);
        assertThat(comparison.caveats()).isEmpty();
        assertThatThrownBy(() -> runs.compare(List.of("latncy.p50"))).hasMessageContaining("did you mean latency.p50?");
    }

    @Test
    void anArmWithoutClientsYieldsWarningsAndNoFindings() {
        ArmComparison comparison = against("clients=0").compare(List.of("messages", "latency.p99"));

        assertThat(comparison.differences()).singleElement().matches(Difference::isSignificant);
        assertThat(comparison.findings()).isEmpty();
        assertThat(comparison.caveats())
                .extracting(Caveat::kind)
                .containsExactly(Caveat.Kind.DIFFERENT_WORKLOAD, Caveat.Kind.NO_OPERATIONS, Caveat.Kind.MISSING_VALUES);
        assertThat(comparison.warnings().get(2))
                .contains("latencyP99Millis not compared", "b has a value in 0 of 4 runs");
    }

    @Test
    void aDifferenceInTheWorkloadIsNamed() {
        assertThat(against("workload.openLoop.rate=40")
                        .compare(List.of("throughput"))
                        .warnings())
                .singleElement()
                .asString()
                .contains("workload.openLoop.rate is 40", "instead of 20");
    }
}
