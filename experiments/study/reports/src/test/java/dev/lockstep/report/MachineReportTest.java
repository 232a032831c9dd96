package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Chart;
import dev.lockstep.page.HeatMap;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.threshold.Thresholds;
import java.util.List;
import org.junit.jupiter.api.Test;

class MachineReportTest {

    private static final Scenario SCENARIO = Scenario.fromYaml("""
            protocol: raft
            nodes: 30
            groups: 10
            clients: 10
            machines: {count: 20}
            duration: 3s
            workload: {openLoop: {rate: 50}}
            faults: [{crash: {node: leader, at: 2500ms}}]
            """);

    private static final RunResult RESULT = Runner.run(SCENARIO, 1);

    @Test
    void theSummaryHasTheGroupsAndTheImbalanceAndTheDetailsHaveTheBusiestMachines() {
        List<String> lines = Summary.linesOf(out -> RunReport.printSummary(RESULT, out));

        assertThat(lines).hasSizeLessThanOrEqualTo(30).allMatch(line -> line.length() <= 100);
        assertThat(String.join("\n", lines)).containsSubsequence("up to 1 unavailable at once", "imbalance    leaders");
        assertThat(String.join("\n", Summary.linesOf(out -> RunReport.print(RESULT, out))))
                .containsOnlyOnce("up to 1 unavailable at once")
                .containsSubsequence("busiest of 20", "machine ");
    }

    @Test
    void thePageHasHeatMapsOfTheMachinesAndShadesFaultsInTheChartOfUnavailableGroups() {
        var blocks = RunPage.of(SCENARIO, RESULT, Thresholds.none(), "").sections().stream()
                .flatMap(section -> section.blocks().stream())
                .toList();

        assertThat(blocks.stream().filter(HeatMap.class::isInstance).map(HeatMap.class::cast))
                .hasSize(3)
                .allMatch(map -> map.values().size() == 20);
        assertThat(blocks)
                .anyMatch(block -> block instanceof Chart chart
                        && chart.title().equals("Unavailable groups")
                        && chart.bands().size() == 1);
    }
}
