package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.metric.Metrics;
import dev.lockstep.protocol.Metric;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.saturation.SeedSaturation;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunValuesTest {

    private static final Scenario SERVER = Scenario.fromYaml("""
            name: server
            protocol: queue
            nodes: 1
            clients: 2
            options: {serviceTime: 10ms}
            workload: {openLoop: {rate: 40, start: 0s}}
            duration: 6s
            """);

    /** The run ends about when the next leader is elected, so that the outage is open with some seeds. */
    private static final Scenario FAILOVER = Scenario.fromYaml("""
            name: failover
            protocol: raft
            nodes: 3
            workload: {openLoop: {rate: 50, start: 3s}}
            faults:
              - crash: {node: leader, at: 5s}
            duration: 6400ms
            """);

    @TempDir
    private Path directory;

    @Test
    void everySeedOfEveryCellAndArmHasTheValuesOfItsRun() {
        ExperimentResult result = Experiment.of(SERVER)
                .vary("workload.openLoop.rate", 10, 40)
                .compareWith("three", scenario -> scenario.clients(3))
                .seeds(4, 6)
                .run();

        assertThat(result.cells()).hasSize(4).allSatisfy(cell -> {
            assertThat(cell.valuesBySeed(Metrics.LATENCY_P99)).containsOnlyKeys(4L, 5L, 6L);
            assertValuesOfRuns(cell, Metrics.LATENCY_P99);
            assertValuesOfRuns(cell, Metrics.MESSAGES);
        });
        assertThatThrownBy(() -> result.valuesBySeed(Metrics.MESSAGES)).isInstanceOf(IllegalStateException.class);
    }

    @Tag("ci")
    @Test
    void aLowerBoundIsInfiniteAndAnAbsentValueEmptyAlsoAfterResuming() throws IOException {
        Experiment saved = Experiment.of(FAILOVER).seeds(1, 8).saveTo(directory).resume();
        saved.run();
        Path rows = directory.resolve("runs.jsonl");
        Files.writeString(rows, String.join("\n", Files.readAllLines(rows).subList(0, 6)) + "\n");

        ExperimentResult resumed = saved.run();

        CellSelection cell = resumed.cells().get(0);
        assertThat(resumed.valuesBySeed(Metrics.LONGEST_DOWNTIME).headMap(7L).values())
                .contains(OptionalDouble.of(Double.POSITIVE_INFINITY))
                .anyMatch(seconds -> Double.isFinite(seconds.orElseThrow()));
        assertThat(resumed.valuesBySeed(Metrics.RECOVERY_TIME)).hasSize(8).containsValue(OptionalDouble.empty());
        assertValuesOfRuns(cell, Metrics.LONGEST_DOWNTIME);
        assertValuesOfRuns(cell, Metrics.RECOVERY_TIME);
    }

    @Test
    void aCellThatStopsAtItsPrecisionHasOnlyTheSeedsThatRan() {
        ExperimentResult result = Experiment.of(SERVER)
                .vary("workload.openLoop.rate", 5, 10)
                .until("latency.p50+-20%")
                .run();

        assertThat(result.sweep().leftOut()).isPositive();
        assertThat(result.cells()).allSatisfy(cell -> {
            assertThat(cell.valuesBySeed(Metrics.MESSAGES))
                    .hasSize((int) cell.estimate(Metrics.MESSAGES).runs());
            assertValuesOfRuns(cell, Metrics.MESSAGES);
        });
    }

    @Test
    void groupsHaveTheValuesOfTheirRuns() {
        ExperimentResult result = Experiment.of(FAILOVER)
                .vary("nodes", 6)
                .vary("clients", 2)
                .vary("groups", 2)
                .seeds(1, 2)
                .run();

        assertThat(result.valuesBySeed(Metrics.of("raft", "elections"))).doesNotContainValue(OptionalDouble.empty());
        assertValuesOfRuns(result.cells().get(0), Metrics.of("raft", "elections"));
    }

    @Test
    void aLargeExperimentStoresOnlyTheChosenMetrics() {
        int runs = 100;
        RunValues values = new RunValues(Metrics.MESSAGES.name()::equals, runs - 1);
        Cell cell = Cell.of(0, Map.of(), SERVER);
        RunResult run = Runner.run(SERVER, 1);
        for (int i = 0; i < runs; i++) {
            values.add(cell, run, "");
        }
        List<RunValues.Run> all = values.runs(new CellResult(cell, runs, 0, Map.of(), 0, Map.of()));

        assertThat(all).hasSize(runs).allMatch(one -> one.get(Metrics.MESSAGES.name()) != null);
        assertThatThrownBy(() -> all.get(0).get(Metrics.BYTES.name())).hasMessageContaining("measure()");
    }

    @Test
    void aCapacityHasThePassingAndTheFailingRateOfEachSeed() {
        CapacityResult result =
                Experiment.of(SERVER).seeds(3, 4).threshold("latency.p99<200ms").capacity(0.2, 1_000);

        assertThat(result.seeds()).map(SeedSaturation::seed).containsExactly(3L, 4L);
        assertThat(result.seeds())
                .allMatch(seed -> seed.keptRate() >= result.atLeast().orElseThrow()
                        && seed.keptRate() < seed.brokenRate()
                        && seed.brokenRate() <= result.below().orElseThrow());
    }

    private static void assertValuesOfRuns(CellSelection cell, Metric metric) {
        cell.valuesBySeed(metric).forEach((seed, value) -> {
            RunResult run = Runner.run(cell.scenario(), seed);
            assertThat(value).isEqualTo(Metrics.value(run, metric));
            assertThat(cell.lowerBoundsBySeed(metric).get(seed))
                    .isEqualTo(Metrics.lowerBound(run, metric).stream()
                            .boxed()
                            .findAny()
                            .orElse(null));
        });
    }
}
