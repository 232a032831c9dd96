package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFilesTest.execute;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.HuntFile;
import dev.lockstep.node.RuntimeRevision;
import dev.lockstep.scenario.Runner;
import dev.lockstep.shrink.LastingReplay;
import dev.lockstep.store.RunFile;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that commit 97b98fb04 wrote, the release of runtime revision 6. */
class SixthReleaseFilesTest {
    private static final Path FILES = Path.of("src/test/resources/released/formats/97b98fb04");

    @TempDir
    private Path directory;

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.walk(FILES)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(FILES.relativize(file).toString()));
            }
        }
    }

    @Test
    void aRunRepeats() {
        RunFile run = RunFile.read(directory.resolve("run"));

        assertThat(Runner.run(run.resolvedScenario(), run.seed()).fingerprint()).isEqualTo("e32ae674f06d88a9");
    }

    @Test
    void aCapsuleReplays() {
        assertThat(execute("replay", path("capsule-small-seed-1.json"), "--json"))
                .startsWith("1")
                .contains(LastingReplay.Outcome.EXACT.words());
    }

    @Test
    void aBaselineKeepsTheRevisionThatItsCaseSets() {
        assertThat(execute("baseline", "compare", path("baseline.json")))
                .startsWith("0")
                .contains("1 of 1 case has unchanged fingerprints");
    }

    @Test
    @Tag("ci")
    void anExplorationResumesInItsRevision() {
        assertThat(execute(("explore " + path("small.yaml") + " --seeds 1..2 --jobs 1 --cover none --out "
                                + path("explore"))
                        .split(" ", -1)))
                .startsWith("0");

        HuntFile file = HuntFile.read(directory.resolve("explore/hunt-small.json"));
        assertThat(file.runs()).isEqualTo(2);
        assertThat(file.revision()).isEqualTo(6);
    }

    @Test
    void aFinishedSweepKeepsItsRows() {
        assertThat(sweep("sweep", "--resume"))
                .startsWith("0")
                .contains("note: lockstep 0.1.0-SNAPSHOT+97b98fb ran 4")
                .doesNotContain("repeating");

        for (String file : List.of("sweep/sweep.json", "sweep/runs.jsonl", "sweep/runs.csv")) {
            assertThat(directory.resolve(file)).hasSameBinaryContentAs(FILES.resolve(file));
        }
    }

    @Test
    void anInterruptedSweepGetsTheRowsOfANewOneInItsRevision() throws IOException {
        Path rows = directory.resolve("sweep/runs.jsonl");
        Files.write(rows, Files.readAllLines(rows).subList(0, 3));

        assertThat(sweep("sweep", "--resume")).startsWith("0").contains("repeating    3 runs");

        assertMeasuredNow("sweep");
        assertThat(sweep("sweep", "--resume")).startsWith("0").doesNotContain("repeating", "note: lockstep");
    }

    @Test
    void aShardIsRepeatedToMergeWithANewOne() throws IOException {
        Files.writeString(
                directory.resolve("small.yaml"),
                Files.readString(directory.resolve("small.yaml")) + "runtimeRevision: 6\n");
        sweep("new-2", "--shard=2/2");

        assertThat(execute("merge", path("new-2"), path("shard-1"), "--out", path("merged")))
                .startsWith("0")
                .contains("repeating    2 runs");

        assertMeasuredNow("merged");
        assertThat(directory.resolve("merged")).isDirectoryNotContaining("glob:**/.repeated*");
        assertThat(directory.resolve("shard-1/runs.jsonl")).hasSameBinaryContentAs(FILES.resolve("shard-1/runs.jsonl"));
    }

    @Test
    void shardsWhoseRunsDifferByRevisionNameBothAndTheRemedy() {
        sweep("new-2", "--shard=2/2");

        assertThat(execute("merge", path("new-2"), path("shard-1"), "--out", path("merged")))
                .startsWith("2")
                .contains("revision 6 in", "revision " + RuntimeRevision.LATEST + " in", "'runtimeRevision: 6'");
    }

    @Test
    void itsOwnShardsMergeIntoASweepOfThatRelease() {
        assertThat(execute("merge", path("shard-1"), path("shard-2"), "--out", path("merged")))
                .startsWith("0")
                .doesNotContain("repeating");

        assertThat(StoredSweep.read(directory.resolve("merged")).hasReleaseOf(StoredSweep.read(FILES.resolve("sweep"))))
                .isTrue();
    }

    private void assertMeasuredNow(String name) {
        sweep("fresh", "--set=runtimeRevision=6");
        assertThat(metrics(name)).isEqualTo(metrics("fresh"));
        assertThat(runs(directory.resolve(name)))
                .extracting(StoredRun::fingerprint)
                .isEqualTo(runs(FILES.resolve("sweep")).stream()
                        .map(StoredRun::fingerprint)
                        .toList());
    }

    private String sweep(String out, String option) {
        return execute(
                "sweep", path("small.yaml"), "--set", "nodes=3,5", "--seeds", "1..2", "--out", path(out), option);
    }

    private List<Map<String, Double>> metrics(String name) {
        return runs(directory.resolve(name)).stream().map(StoredRun::figures).toList();
    }

    private static List<StoredRun> runs(Path sweep) {
        return StoredSweep.read(sweep).readRuns(sweep);
    }

    private String path(String name) {
        return directory.resolve(name).toString();
    }
}
