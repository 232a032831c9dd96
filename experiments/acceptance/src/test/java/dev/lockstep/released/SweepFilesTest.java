package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.copy;
import static dev.lockstep.released.ReleasedFiles.edit;
import static dev.lockstep.released.ReleasedFiles.editTree;
import static dev.lockstep.released.ReleasedFiles.execute;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.DataTable;
import dev.lockstep.metric.Metrics;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import dev.lockstep.workload.Routing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The sweep directories of each release. */
class SweepFilesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "5e15499/sweep, 1, 4",
        "8bb952b/sweep, 1, 4",
        "8bb952b/shard-1, 1, 2",
        "df2b22c/project/shard-2, 4, 1",
        "97b98fb04/sweep, 6, 4",
        "4c4e9e5ab/sweep, 10, 4",
        "4c4e9e5ab/noted/sweep, 10, 2",
        "4c4e9e5ab/shard-2, 10, 2",
        "4c4e9e5ab/unfinished, 10, 2"
    })
    void aSweepOpensWholeWithItsRevisionAndRows(String name, int revision, int rows) throws IOException {
        Path stored = FORMATS.resolve(name);

        StoredSweep sweep = StoredSweep.read(stored);

        assertWhole(tree(stored.resolve("sweep.json")), sweep);
        assertThat(sweep.runtimeRevision()).isEqualTo(revision);
        List<StoredRun> runs = sweep.readRuns(stored);
        List<String> lines = Files.readAllLines(stored.resolve("runs.jsonl"));
        assertThat(runs).hasSize(rows).hasSameSizeAs(lines);
        for (int i = 0; i < rows; i++) {
            JsonNode result = LockstepMapper.json().readTree(lines.get(i)).path("result");
            assertThat(runs.get(i).seed()).isEqualTo(result.path("seed").asLong(0));
            assertThat(runs.get(i).fingerprint())
                    .isEqualTo(result.path("fingerprint").asString(""));
            assertThat(runs.get(i).figures())
                    .containsEntry(
                            "committedEntries",
                            result.findPath("committedEntries").asDouble(0));
        }
    }

    @ParameterizedTest
    @CsvSource({"8bb952b/sweep, 1", "df2b22c/project/shard-1, 4"})
    void theColumnsGiveTheRevisionOfABuildWithoutGit(String name, int revision) throws IOException {
        copy(name, directory);
        editTree(directory.resolve("sweep.json"), sweep -> sweep.put("lockstepVersion", "0.1.0-SNAPSHOT+unknown"));

        assertThat(StoredSweep.read(directory).runtimeRevision()).isEqualTo(revision);
    }

    @ParameterizedTest
    @CsvSource({"dc2fe39/skewed, CLIENT", "df2b22c/project/shard-1, AUTO"})
    void anOmittedRoutingMeansWhatItMeantInItsRelease(String name, Routing routing) {
        Path stored = FORMATS.resolve(name);

        assertThat(StoredSweep.read(stored).base().readFrom(stored).bind().routing())
                .isEqualTo(routing);
    }

    @ParameterizedTest
    @ValueSource(strings = {"8bb952b", "97b98fb04", "4c4e9e5ab"})
    void theShardsOfAReleaseMergeIntoItsWholeSweep(String release) throws IOException {
        copy(release, directory);
        Path merged = directory.resolve("merged");

        String output =
                execute(0, "merge", directory.resolve("shard-2"), directory.resolve("shard-1"), "--out", merged);

        StoredSweep whole = StoredSweep.read(directory.resolve("sweep"));
        assertThat(output).doesNotContain("repeating");
        assertThat(StoredSweep.read(merged).lockstepVersion()).isEqualTo(whole.lockstepVersion());
        assertThat(StoredSweep.read(merged).runtimeRevision()).isEqualTo(whole.runtimeRevision());
        assertThat(identities(merged)).isEqualTo(identities(directory.resolve("sweep")));
    }

    @Test
    void aSweepKeepsAMetricAndANoteThatNoRunHasAnyMore() throws IOException {
        Path stored = FORMATS.resolve("4c4e9e5ab/noted/sweep");

        assertThat(StoredSweep.read(stored).readRuns(stored).get(1).figures())
                .containsEntry("tcpRateExcess", 8.296820017840746);
        assertThat(execute(0, "merge", stored, "--out", directory.resolve("merged")))
                .contains("ran 2 of these runs");
        assertThat(directory.resolve("merged/runs.jsonl")).content().contains("CONSTANT_TIMES", "tcpRateExcess");
    }

    @Test
    void aStoredThresholdOnAMetricThatNoRunHasAnyMoreAppliesToTheStoredValues() throws IOException {
        copy("4c4e9e5ab", directory);
        Path stored = directory.resolve("noted/sweep");
        Path thresholds = Files.copy(directory.resolve("shard-1/thresholds.json"), stored.resolve("thresholds.json"));
        edit(thresholds, text -> text.replace("latency.p50<5s", "tcpRateExcess<5"));

        assertThat(execute(1, "merge", stored, "--out", directory.resolve("merged")))
                .contains("tcpRateExcess<5 CROSSED in 2 of 2 runs, including 1 without a value; at worst 8.")
                .doesNotContain("repeating");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5e15499", "8bb952b", "97b98fb04", "4c4e9e5ab"})
    void aSweepIsATable(String release) {
        Path stored = FORMATS.resolve(release + "/sweep");

        assertThat(DataTable.read(stored, Metrics.LATENCY_P50).assertPassed().column(Metrics.LATENCY_P50))
                .containsExactly(StoredSweep.read(stored).readRuns(stored).stream()
                        .mapToDouble(run -> run.figures().getOrDefault("latencyP50Millis", -1.0))
                        .toArray());
    }

    @Test
    void shardsKeepTheirThresholds() throws IOException {
        copy("4c4e9e5ab", directory);

        assertThat(execute(
                        0,
                        "merge",
                        directory.resolve("shard-1"),
                        directory.resolve("shard-2"),
                        "--out",
                        directory.resolve("merged")))
                .contains("latency.p50<5s met in all 4 runs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"8bb952b", "97b98fb04", "4c4e9e5ab"})
    void aFinishedSweepIsReportedWithItsRows(String release) throws IOException {
        copy(release, directory);

        assertThat(resume(0, "sweep", "1..2")).doesNotContain("repeating");

        assertThat(directory.resolve("sweep/runs.jsonl"))
                .hasSameBinaryContentAs(FORMATS.resolve(release + "/sweep/runs.jsonl"));
    }

    @Test
    void aFinishedSweepIsReportedAfterEachRewordingOfItsDescription() throws IOException {
        copy("8bb952b", directory);

        for (String word : List.of("brief", "quick")) {
            edit(directory.resolve("small.yaml"), text -> text.replaceAll("description: .*", "description: " + word));
            assertThat(resume(0, "sweep", "1..2")).contains("8bb952b ran 4");
        }
    }

    @Test
    void aSweepOfADifferentScenarioIsRejected() throws IOException {
        copy("8bb952b", directory);
        edit(directory.resolve("small.yaml"), text -> text.replace("rate: 5", "rate: 6"));

        assertThat(resume(2, "sweep", "1..2")).contains("workload.openLoop.rate");
    }

    @Test
    void anUnfinishedSweepResumesOnlyIfItsRunsRepeat() throws IOException {
        copy("4c4e9e5ab", directory);
        Path sweep = directory.resolve("unfinished");
        List<String> before = identities(sweep);
        Scenario first = ScenarioTree.read(directory.resolve("small.yaml"))
                .with(List.of("nodes=3"))
                .bind();
        boolean repeats = before.get(0).endsWith(Runner.run(first, 1).fingerprint());

        resume(repeats ? 0 : 2, "unfinished", "1..4");

        assertThat(identities(sweep)).hasSize(repeats ? 8 : 2).startsWith(before.get(0), before.get(1));
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"5e15499", "8bb952b", "dc2fe39"})
    void aFinishedSweepOfACatalogEntryIsReported(String release) throws IOException {
        copy("identity.zip", directory);

        assertThat(execute(
                        0,
                        "sweep",
                        "raft-across-regions",
                        "--set=duration=6s",
                        "--set=faults=[]",
                        "--set=nodes=3,5",
                        "--seeds=1",
                        "--resume",
                        "--out",
                        directory.resolve(release + "/sweep")))
                .contains("after 2 runs", "which commit 4c4e9e5ab repeats");
    }

    private String resume(int exitCode, String out, String seeds) {
        return execute(
                exitCode,
                "sweep",
                directory.resolve("small.yaml"),
                "--set=nodes=3,5",
                "--seeds",
                seeds,
                "--out",
                directory.resolve(out),
                "--resume");
    }

    private static List<String> identities(Path sweep) {
        return StoredSweep.read(sweep).readRuns(sweep).stream()
                .map(run -> run.lockstepVersion() + " " + run.parameters() + " " + run.seed() + " " + run.fingerprint())
                .toList();
    }
}
