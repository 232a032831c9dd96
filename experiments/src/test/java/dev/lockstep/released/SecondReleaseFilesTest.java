package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFilesTest.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.Baseline;
import dev.lockstep.comparison.StoredComparison;
import dev.lockstep.disk.FileDisks;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.realtime.DiskWrite;
import dev.lockstep.realtime.Disks;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.LockstepVersion;
import dev.lockstep.store.RunFile;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that commit 8bb952b wrote. {@link ReleasedFailuresTest} covers its capsules and explore directory. */
class SecondReleaseFilesTest {
    private static final Path FILES = Path.of("src/test/resources/released/formats/8bb952b");

    /** Replaces the version in copies of sweeps, so that it differs from that of any build. */
    private static final String EARLIER = "earlier";

    @TempDir
    private Path directory;

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.walk(FILES)) {
            for (Path file : files.skip(1).toList()) {
                String name = FILES.relativize(file).toString();
                Files.copy(file, directory.resolve(name));
                if (name.matches("(sweep|shard).*\\..*")) {
                    edit(name, text -> text.replace("0.1.0-SNAPSHOT+8bb952b", EARLIER));
                }
            }
        }
    }

    @Test
    void aRunOpensWithItsOperationHistories() {
        RunFile run = RunFile.read(directory.resolve("run"));

        assertThat(run.fingerprint()).isEqualTo("2a2f41689d27a0ff");
        assertThat(run.resolvedScenario().nodes()).isEqualTo(3);
        assertThat(run.result().at("/operations/succeeded").asInt()).isEqualTo(3);
        assertThat(execute("check", path("run/history.jsonl"))).startsWith(0 + "3 operations");
        assertThat(execute("check", path("run/history.edn"))).startsWith(0 + "3 operations");
    }

    @Test
    void shardsMergeAndKeepTheVersionThatRanThem() {
        assertThat(execute("merge", path("shard-2"), path("shard-1"), "--out", path("merged")))
                .startsWith("0")
                .contains("9d9fac087b091e47", "note: lockstep earlier ran 4");
        assertThat(runs("merged"))
                .extracting(StoredRun::lockstepVersion)
                .hasSize(4)
                .containsOnly(EARLIER);
        assertThat(StoredSweep.read(directory.resolve("merged")).lockstepVersion())
                .isEqualTo(EARLIER);
    }

    @Test
    void aSweepResumesAfterEachRewordingOfItsDescription() throws IOException {
        for (String word : List.of("brief", "quick")) {
            edit("small.yaml", text -> text.replaceAll("description: .*", "description: " + word));
            assertThat(resume()).startsWith("0").contains("note: lockstep earlier ran 4");
        }
        assertThat(runs("sweep")).extracting(StoredRun::lockstepVersion).containsOnly(EARLIER);
    }

    @Test
    void allRowsOfAResumedSweepAreMeasuredInTheWindowAndKeepTheirRevision() throws IOException {
        edit("sweep/runs.jsonl", text -> text.lines().limit(3).collect(Collectors.joining("\n", "", "\n")));

        assertThat(resume()).startsWith("0").contains("repeating    3 runs", "9d9fac087b091e47");

        assertThat(runs("sweep")).extracting(StoredRun::lockstepVersion).containsOnly(LockstepVersion.current());
        assertThat(Files.readAllLines(directory.resolve("sweep/runs.jsonl")))
                .hasSize(4)
                .allSatisfy(row -> assertThat(row).contains("\"runtimeRevision\":1", "\"window\""));
        assertThat(StoredSweep.read(directory.resolve("sweep")).predatesWindow())
                .isFalse();
    }

    @Test
    void aRedefinitionIsNoDifferenceBetweenStoredSweeps() {
        execute(
                "sweep",
                path("small.yaml"),
                "--set",
                "nodes=3,5",
                "--set",
                "runtimeRevision=4",
                "--seeds",
                "1..2",
                "--out",
                path("new"));
        StoredComparison stored = new StoredComparison(directory.resolve("sweep"), directory.resolve("new"));

        assertThat(stored.compare(stored.measures()).differences())
                .allSatisfy(one -> assertThat(one.other()).as(one.measure()).isEqualTo(one.first()))
                .anyMatch(one -> one.measure().equals("messagesPerOperation"));
    }

    @Test
    void aSweepOfADifferentScenarioIsRejected() throws IOException {
        edit("small.yaml", text -> text.replace("rate: 5", "rate: 6"));
        assertThat(resume()).startsWith("2").contains("workload.openLoop.rate");

        // as if a default or an included file had changed: only the rows show it
        edit("sweep/sweep.json", text -> text.replace("\"rate\":5", "\"rate\":6"));
        assertThat(resume()).startsWith("2").contains("another scenario or seed");
    }

    @Test
    void aBaselineOpensAndCanBeComparedWith() {
        assertThat(Baseline.read(directory.resolve("baseline.json")).cases())
                .singleElement()
                .satisfies(small -> assertThat(small.runs()).hasSize(2));
        assertThat(execute("baseline", "compare", path("baseline.json")))
                .startsWith("0")
                .contains("small");
    }

    @Test
    void aRunDatabaseOpensWithItsSpool() throws IOException {
        ReleasedFilesTest.unzip(FILES.resolve("history.zip"), directory);
        try (HistoryStore store = HistoryStore.open(directory.resolve("history/history.duckdb"))) {
            assertThat(store.sessions(HistoryFilter.ALL, 10))
                    .extracting(session -> session.runs() + " " + session.fingerprint())
                    .containsExactly("4 9d9fac087b091e47", "1 2a2f41689d27a0ff");
        }
    }

    @Test
    void aCostModelSuppliesCostsDiskAndProcess() {
        Scenario scenario = ScenarioTree.parse("{protocol: raft, costs: measured, disk: measured, process: measured}")
                .readFrom(directory.resolve("small.yaml"))
                .bind();

        assertThat(ScenarioTree.of(scenario).toJson().toString()).contains("281ns", "11.4ms", "18.9us");
    }

    @ParameterizedTest
    @CsvSource({"raft, 3, Snapshot", "pbft, 4, StableState"})
    void storageOpensAndIsRewrittenWithoutLoss(String protocol, int nodes, String snapshot) {
        List<DiskWrite> released = rewrite(protocol, nodes, 2);

        assertThat(released)
                .hasAtLeastOneElementOfType(DiskWrite.Append.class)
                .anyMatch(write -> write instanceof DiskWrite.Put put
                        && put.value().getClass().getSimpleName().equals(snapshot));
        assertThat(rewrite(protocol, nodes, 3))
                .usingRecursiveComparison()
                // an identity token for copy-on-write
                .ignoringFieldsMatchingRegexes(".*\\.version")
                .isEqualTo(released);
    }

    private List<DiskWrite> rewrite(String protocol, int nodes, long seed) {
        List<DiskWrite> writes = new ArrayList<>();
        try (FileDisks disks =
                FileDisks.in(directory.resolve("storage-" + protocol), nodes + " replicas of " + protocol, seed)) {
            for (int node = 0; node < nodes; node++) {
                Disks.Disk disk = disks.open(node, Assertions::fail);
                writes.addAll(disk.kept());
                disk.kept().forEach(disk::write);
            }
        }
        return writes;
    }

    private String resume() {
        return execute(
                "sweep",
                path("small.yaml"),
                "--set",
                "nodes=3,5",
                "--seeds",
                "1..2",
                "--out",
                path("sweep"),
                "--resume");
    }

    private List<StoredRun> runs(String name) {
        return StoredSweep.read(directory.resolve(name)).readRuns(directory.resolve(name));
    }

    private void edit(String name, UnaryOperator<String> change) throws IOException {
        Files.writeString(directory.resolve(name), change.apply(Files.readString(directory.resolve(name))));
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }
}
