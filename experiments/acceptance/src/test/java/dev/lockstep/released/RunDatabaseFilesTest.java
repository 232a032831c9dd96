package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.copy;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.Baseline;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.RunRow;
import dev.lockstep.history.SessionRow;
import dev.lockstep.history.StoredRunResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The run databases of each release. Each has a spool that was not imported yet, and so do its scorecards. */
class RunDatabaseFilesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5e15499 | sweep 2, baseline save 2, run 1 | 914702d9ea0865bf",
                "8bb952b | sweep 4, run 1 | 2a2f41689d27a0ff",
                "4c4e9e5ab | real 2, baseline save 2, sweep 4, run 1 | 971dbf3a52839489"
            })
    void aDatabaseOpensWithEverySessionAndRun(String release, String sessions, String firstRun) throws IOException {
        copy(release + "/history.zip", directory);

        try (HistoryStore store = HistoryStore.open(directory.resolve("history/history.duckdb"))) {
            List<SessionRow> newestFirst = store.sessions(HistoryFilter.ALL, 10);
            assertThat(newestFirst.stream()
                            .map(session -> session.kind() + " "
                                    + store.runs(session, 10).size())
                            .collect(Collectors.joining(", ")))
                    .isEqualTo(sessions);
            RunRow run = store.runs(newestFirst.getLast(), 1).get(0);
            assertThat(run.fingerprint()).isEqualTo(firstRun);
            StoredRunResult stored = store.run(run.run()).orElseThrow();
            JsonNode file = tree(FORMATS.resolve(release + "/run/run.json"));
            assertWhole(file.at("/scenario/options"), stored.scenario().path("options"));
            assertWhole(file.at("/result/operations"), stored.result().path("operations"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"5e15499", "4c4e9e5ab"})
    void aDatabaseKeepsItsBaseline(String release) throws IOException {
        copy(release + "/history.zip", directory);

        try (HistoryStore store = HistoryStore.open(directory.resolve("history/history.duckdb"))) {
            Baseline stored = Baseline.read(
                    "baseline=released",
                    store.find("baseline", "released").orElseThrow().content());

            assertThat(stored.cases().get(0).runs())
                    .isEqualTo(Baseline.read(FORMATS.resolve(release + "/baseline.json"))
                            .cases()
                            .get(0)
                            .runs());
        }
    }

    /** These spools are the beginnings of scorecards, like those of a process that was killed. */
    @ParameterizedTest
    @ValueSource(strings = {"dc2fe39", "4c4e9e5ab"})
    void theRunsOfAScorecardAreImportedWithEveryMetric(String release) throws IOException {
        copy(release + "/scorecard", directory);
        List<JsonNode> spooled = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory.resolve("history.duckdb.spool"))) {
            for (String line : Files.readAllLines(files.findFirst().orElseThrow())) {
                Optional.ofNullable(LockstepMapper.json().readTree(line).get("run"))
                        .ifPresent(spooled::add);
            }
        }

        try (HistoryStore store = HistoryStore.open(directory.resolve("history.duckdb"))) {
            List<RunRow> runs = store.runs(store.sessions(HistoryFilter.ALL, 1).get(0), 10);

            assertThat(runs).isNotEmpty().hasSameSizeAs(spooled);
            for (int i = 0; i < runs.size(); i++) {
                assertThat(runs.get(i).fingerprint())
                        .isEqualTo(spooled.get(i).path("fingerprint").asString(""));
                ObjectNode metrics = (ObjectNode) spooled.get(i).path("figures");
                // these identify the definitions of the metrics
                metrics.properties().removeIf(metric -> metric.getKey().startsWith("revision."));
                assertWhole(metrics, runs.get(i).figures());
            }
        }
    }
}
