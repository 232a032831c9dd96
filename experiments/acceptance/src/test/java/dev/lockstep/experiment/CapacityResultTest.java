package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class CapacityResultTest {

    private static final String SERVICE = "options.serviceTime";

    /** A server that completes at most 100 operations per second. */
    private static final Scenario SERVER = Scenario.fromYaml("""
            name: server
            protocol: queue
            nodes: 1
            clients: 2
            options: {serviceTime: 10ms}
            workload: {openLoop: {rate: 40, start: 0s}}
            duration: 6s
            """);

    private static final Experiment BASE = Experiment.of(SERVER).seeds(1, 2);

    @TempDir
    private Path directory;

    @Tag("full")
    @Test
    void oneScenarioHasTheTextAndPageOfTheCommandWithItsDefaults() throws IOException {
        Path file = Files.writeString(directory.resolve("server.yaml"), SERVER.toYaml());
        Path page = directory.resolve("cli.md");
        String printed = ExperimentTest.lockstep(
                List.of("saturate", file.toString(), "--threshold=steady.p99<200ms", "--report=" + page));

        CapacityResult result = Experiment.of(SERVER)
                .threshold("steady.p99<200ms")
                .capacity()
                .report(directory.resolve("java.md"))
                .assertPassed();

        assertThat(ExperimentTest.stableLines(result.toString())).isEqualTo(ExperimentTest.stableLines(printed));
        assertThat(ExperimentTest.findings(directory.resolve("java.md"))).isEqualTo(ExperimentTest.findings(page));
        assertThat(printed.lines()
                        .dropWhile(line -> !line.startsWith(" saturation "))
                        .skip(2)
                        .findFirst()
                        .orElseThrow()
                        .strip())
                .startsWith(Math.round(result.estimate().mean()) + " ± ");
    }

    @Tag("full")
    @Test
    void eachCellAndArmHasTheCapacityOfItsOwnSearch() {
        Experiment grid = BASE.vary(SERVICE, "10ms", "20ms").compareWith("three", scenario -> scenario.clients(3));
        CapacityResult result = grid.parallel(3).capacity(0.05, 1_000);
        CapacityResult.Selection slow = result.arm("three").where(SERVICE, Duration.ofMillis(20));
        NavigableMap<Double, Estimate> latency = slow.curve(Metrics.LATENCY_P50);

        assertThat(result.arm("server").where(SERVICE, "10ms").estimate().mean())
                .isBetween(85.0, 115.0);
        assertThat(slow.estimate())
                .isEqualTo(Experiment.of(slow.scenario())
                        .seeds(1, 2)
                        .capacity(0.05, 1_000)
                        .estimate());
        assertThat(latency.firstEntry().getValue().mean()).isBetween(20.0, 30.0);
        assertThat(latency.lastEntry().getValue().mean()).isGreaterThan(200);
        assertThat(result.toString())
                .containsPattern("20ms +three +5\\d")
                .doesNotContain("overloaded")
                .isEqualTo(grid.parallel(1).capacity(0.05, 1_000).toString());
        assertThatThrownBy(result::estimate).hasMessageContaining("4 cells are selected");
        result.report(directory.resolve("grid.html"));
        assertThat(directory.resolve("grid.html"))
                .content()
                .as("the arm comes first in the name of a line, and so selects its colour")
                .contains("\"three, service time=20ms\"");
    }

    @Test
    void aSearchWithoutASaturationPointHasNoCapacity() {
        Path page = directory.resolve("grid.md");
        CapacityResult result = BASE.vary(SERVICE, "1ms", "10ms", "20ms")
                .threshold("latency.p50<18ms")
                .capacity(0.2, 160)
                .report(page);
        CapacityResult.Selection fast = result.where(SERVICE, "1ms");
        CapacityResult.Selection slow = result.where(SERVICE, "20ms");

        assertThat(fast.atLeast()).hasValue(160);
        assertThat(slow.atLeast()).isEmpty();
        assertThatThrownBy(fast::estimate).hasMessageContaining("upper limit");
        assertThatThrownBy(() -> slow.curve(Metrics.THROUGHPUT)).hasMessageContaining("NO LOAD");
        assertThatThrownBy(result::assertPassed).hasMessageStartingWith("NO LOAD MEETS THE BOUNDS in 1 of 3 cells");
        assertThat(page)
                .content()
                .contains("| 1ms | above 160 |", "| 20ms | – |", "no load meets the bounds")
                .containsPattern("\\| 10ms \\| \\d[\\d.]* \\| \\d[\\d.]* \\|");
    }

    @Test
    void aCheckThatFailsOnlyUnderLoadInOneCellFailsTheResult() {
        CapacityResult result = faulty().vary("options.bug", "none", "replica")
                .vary("options.at", 200)
                .capacity(0.5, 640);

        assertThatThrownBy(result::assertPassed)
                .hasMessageContainingAll("A CHECK FAILED in ", "options.bug=replica", "-cell-1-", "replay");
        assertThatThrownBy(result.cells().get(1)::findEstimate).isInstanceOf(AssertionError.class);
        assertThat(result.cells().get(0).atLeast()).hasValue(640);
    }

    /** At 5 ms for each message, the leader serves at most 200 requests a second, and progress is undecided far above that. */
    @Test
    void aCapacityLiesBetweenTwoRatesAndItsRejectedProbesFailNothing() {
        Scenario slow = FastCluster.scenario("""
                name: slow
                protocol: raft
                nodes: 3
                clients: 2
                costs: {receiveMessage: 5ms}
                workload: {openLoop: {start: 1s, rate: 20}}
                duration: 5s
                """);

        CapacityResult result = Experiment.of(slow)
                .seeds(1, 2)
                .threshold("latency.p99<500ms")
                .capacity(0.3, 1000)
                .assertPassed();

        assertThat(result.atLeast().orElseThrow()).isBetween(100.0, 200.0);
        assertThat(result.below().orElseThrow()).isBetween(result.atLeast().orElseThrow() + 1, 260.0);
        assertThat(result.toString()).contains("all checks held").doesNotContain("overloaded", "unanswered");
    }

    @Test
    void anUndecidedCheckDoesNotPass() {
        CapacityResult result =
                faulty().vary("options.bug", "none", "undecided").capacity(0.5, 40);

        assertThatThrownBy(result::assertPassed)
                .hasMessageContainingAll("UNDECIDED", "options.bug=undecided")
                .hasMessageFindingMatch("above 40 .* undecided");
    }

    private static Experiment faulty() {
        return Experiment.of(
                        "faulty",
                        scenario -> scenario.nodes(3)
                                .workload(Workloads.openLoop(20))
                                .duration(Duration.ofSeconds(4)))
                .seeds(1, 1);
    }
}
