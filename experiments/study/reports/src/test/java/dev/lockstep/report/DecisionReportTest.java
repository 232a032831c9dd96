package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.control.Controller;
import dev.lockstep.control.ControllerConfig;
import dev.lockstep.page.Chart;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.workload.Workloads;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DecisionReportTest {

    private static final Controller GROWS_BATCHES = (window, controls) -> {
        controls.setOption(
                "replication.maxBatchEntries", String.valueOf(window.end().toMillis() / 100));
        controls.note("because");
    };

    private final RunResult result = Runner.run(
            Scenario.builder("raft")
                    .nodes(1)
                    .clients(1)
                    .workload(Workloads.openLoop(20))
                    .controller(ControllerConfig.custom(Duration.ofMillis(100), GROWS_BATCHES))
                    .duration(Duration.ofSeconds(3))
                    .build(),
            1);

    @Test
    void theTextMarksChangesOnTheTimelineAndCountsTheRowsThatItOmits() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        RunReport.print(result, new PrintStream(bytes, true, StandardCharsets.UTF_8));

        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .contains(
                        "▲▲▲  DecisionReportTest", "maxBatchEntries=1 ", "and 9 more", "maxBatchEntries=29", "because");
    }

    @Test
    void theSummaryHasTheFinalValues() {
        assertThat(Summary.linesOf(out -> RunReport.printSummary(result, out)))
                .anyMatch(line -> line.endsWith("29 decisions; at the end replication.maxBatchEntries=29"));
    }

    @Test
    void anOptionIsChartedUntilTheEndOfTheRun() {
        assertThat(new DecisionReport(result.decisions()).charts(new TimeCharts(result)))
                .singleElement()
                .extracting((Chart chart) -> chart.series().get(0).points().size())
                .isEqualTo(30);
    }
}
