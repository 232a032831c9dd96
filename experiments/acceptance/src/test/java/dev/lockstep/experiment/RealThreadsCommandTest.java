package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.real.RealOutcome;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.threshold.Thresholds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

@Tag("full")
class RealThreadsCommandTest {

    private static final Scenario ECHO = Scenario.fromYaml(
            "{name: echo, protocol: echo, nodes: 3, clients: 1, duration: 400ms, workload: {openLoop: {rate: 200, start: 0s}}}");

    @TempDir
    private Path directory;

    @Test
    void theCommandHasTheSameWindowSimulationAndSummary() throws IOException {
        Path file = Files.writeString(directory.resolve("echo.yaml"), ECHO.toYaml());
        Path out = directory.resolve("out");
        String printed = StudyResult.text(text -> Verbose.execute(
                new String[] {"real", file.toString(), "--summary", "--out", out.toString()}, text, text));
        ObjectNode json = (ObjectNode) LockstepMapper.json().readTree(Files.readString(out.resolve("run.json")));
        Comparison command = LockstepMapper.json().bind(json.retain("real", "virtual"), Comparison.class);

        RealThreadsResult result = Experiment.of(ECHO).runOnThreads();

        assertThat(result.cells().get(0).runs().get(0))
                .returns(command.real().threads(), RealResult::threads)
                .returns(command.real().measuredFromSeconds(), RealResult::measuredFromSeconds);
        assertThat(result.simulated(Metrics.THROUGHPUT).mean())
                .isEqualTo(Metrics.value(command.virtual().result(), Metrics.THROUGHPUT)
                        .orElseThrow());
        // two real runs differ, so the summaries are compared for the command's run
        RealCell cell = RealCell.of(ECHO, command, List.of());
        assertThat(printed)
                .contains(StudyResult.text(new RealThreadsResult(
                                Experiment.of(ECHO).setup,
                                List.of(cell),
                                MetricRegistry.ofReal(ECHO),
                                RealOutcome.of(cell, Thresholds.none()))::printSummary)
                        .replace("print()", "--verbose"));
    }

    @Test
    void eachRunHasItsOwnSocketsAndFiles() {
        RealThreads options =
                RealThreads.defaults().withTcp().withFiles(directory).withWarmUp(Duration.ZERO);

        RealThreadsResult result = Experiment.of(ECHO).seeds(1, 2).runOnThreads(options);

        assertThat(result.cells().get(0).runs())
                .extracting(RealResult::threads)
                .hasSize(2)
                .doesNotHaveDuplicates()
                .allSatisfy(text -> assertThat(text).contains("TCP", directory.toString()));
        assertThat(directory).isEmptyDirectory();
    }
}
