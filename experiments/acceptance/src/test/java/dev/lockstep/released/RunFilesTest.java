package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.bound;
import static dev.lockstep.released.ReleasedFiles.execute;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.DataTable;
import dev.lockstep.metric.Metrics;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.RunFile;
import dev.lockstep.store.StoredScenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The results of single runs, simulated and on real threads, as each release wrote them. */
class RunFilesTest {

    @ParameterizedTest
    @CsvSource({"5e15499, 4", "8bb952b, 4", "72a7814, 5", "97b98fb04, 6", "149ff8f94, 8", "4c4e9e5ab, 10"})
    void aRunOpensWholeAndItsScenarioKeepsEveryField(String release, int revision) throws IOException {
        Path file = FORMATS.resolve(release + "/run/run.json");

        RunFile run = RunFile.read(file);

        assertWhole(tree(file), run);
        assertWhole(tree(file).path("scenario"), bound(run.scenario()));
        assertThat(StoredScenario.revisionOf(run.scenario())).isEqualTo(revision);
        assertThat(run.resolvedScenario().faults()).isEqualTo(run.faults());
    }

    @ParameterizedTest
    @CsvSource({"8bb952b, 3", "4c4e9e5ab, 9"})
    void theOperationHistoriesOfARunCanBeChecked(String release, int operations) {
        for (String name : List.of("history.jsonl", "history.edn")) {
            assertThat(execute(0, "check", FORMATS.resolve(release + "/run/" + name)))
                    .startsWith(operations + " operations");
        }
    }

    @Test
    void aRunWithANoteThatNoRunHasAnyMoreOpensWhole() throws IOException {
        Path file = FORMATS.resolve("4c4e9e5ab/noted/run/run.json");

        assertThat(tree(file).toString()).contains("CONSTANT_TIMES");
        assertWhole(tree(file), RunFile.read(file));
    }

    @Test
    void aResultOfRealThreadsOpensWhole() throws IOException {
        JsonNode stored = tree(FORMATS.resolve("4c4e9e5ab/real/run.json")).path("real");

        assertWhole(stored, LockstepMapper.json().bind(stored, RealResult.class));
    }

    @Test
    void aDirectoryOfRealThreadsIsATable() throws IOException {
        Path stored = FORMATS.resolve("4c4e9e5ab/real");
        JsonNode file = tree(stored.resolve("run.json"));

        assertThat(DataTable.read(stored, Metrics.LATENCY_P50).column(Metrics.LATENCY_P50))
                .containsExactly(
                        file.at("/real/window/requests/latency/p50Millis").doubleValue(0),
                        file.at("/virtual/result/window/requests/latency/p50Millis")
                                .doubleValue(0));
        assertThat(DataTable.readTimeline(stored, Metrics.USED_HEAP).labels("untilSeconds"))
                .startsWith("1", "2");
    }

    @ParameterizedTest
    @CsvSource({"false, " + RunValues.CROSSED, ", " + RunValues.UNDECIDED})
    void aValidRealRunPassesUnlessItRecordsAThresholdThatWasNotMet(
            @Nullable Boolean met, String mark, @TempDir Path directory) throws IOException {
        ReleasedFiles.copy("4c4e9e5ab/real", directory);
        // it ran on a busy machine
        ReleasedFiles.editTree(
                directory.resolve("run.json"),
                file -> file.withObject("/real/resources/system")
                        .put("waitedNanos", 0)
                        .put("othersNanos", 0));
        DataTable.read(directory, Metrics.LATENCY_P50).assertPassed();

        ReleasedFiles.editTree(
                directory.resolve("run.json"),
                file -> file.putArray("thresholdOutcomes")
                        .addObject()
                        .put("threshold", "latency.p50<1us")
                        .put("met", met)
                        .put("outcome", ""));

        DataTable table = DataTable.read(directory, Metrics.LATENCY_P50);
        assertThat(table.toString()).contains(mark);
        assertThatThrownBy(table::assertPassed).hasMessage("1 of 1 real runs did not pass");
    }

    @Test
    void theRecordedPausesOfRealThreadsCanBeInjected() {
        Scenario scenario = ScenarioTree.parse("{protocol: raft, pauses: pauses.yaml}")
                .readFrom(FORMATS.resolve("4c4e9e5ab/real/scenario.yaml"))
                .bind();

        assertThat(scenario.toYaml()).contains("2.584178865s", "338.763881ms");
    }
}
