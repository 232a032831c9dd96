package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.Baseline;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.explore.HuntFile;
import dev.lockstep.history.HistoryFilter;
import dev.lockstep.history.HistoryStore;
import dev.lockstep.history.SessionRow;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.RunFile;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that commit 5e15499 has written, and a protocol that was compiled with it: all of them can be used for ever. */
class ReleasedFilesTest {

    private static final Path FILES = Path.of("src", "test", "resources", "released");

    @TempDir
    private Path folder;

    @Test
    void aRunOpensWithItsScenarioAndResult() {
        RunFile run = RunFile.read(FILES.resolve("formats"));
        assertThat(run.fingerprint()).isEqualTo("914702d9ea0865bf");
        assertThat(run.resolvedScenario().nodes()).isEqualTo(3);
        assertThat(run.resolvedScenario().protocol()).isEqualTo("raft");
        assertThat(run.result().path("operations").path("succeeded").asInt()).isEqualTo(4);
    }

    @Test
    void aCapsuleOpensAndItsRunCanBeRepeated() {
        Path file = FILES.resolve("formats/capsule.json");
        Capsule capsule = Capsule.read(file);
        assertThat(capsule.fingerprint()).isEqualTo("994376c443bdbdff");
        assertThat(capsule.violation().invariant()).isEqualTo("recovery");
        assertThat(capsule.faults().faults()).hasSize(1);
        assertThat(execute("replay", file.toString())).contains("recovery");
    }

    @Test
    void aSweepOpensWithAllItsRuns() {
        Path sweep = FILES.resolve("formats/sweep");
        assertThat(StoredSweep.read(sweep).runs()).isEqualTo(4);
        assertThat(StoredSweep.read(sweep).axes()).hasSize(1);
        List<StoredRun> runs = StoredSweep.read(sweep).readRuns(sweep);
        assertThat(runs).extracting(StoredRun::seed).containsExactly(1L, 2L, 1L, 2L);
        assertThat(runs).allSatisfy(run -> assertThat(run.figures()).containsKey("operationsPerSecond"));
    }

    /** This file is from commit df2b22c, whose preset lacked some of today's values. */
    @Test
    @Tag("ci")
    void anExplorationOfABuildWithoutGitResumesInTheRevisionThatGivesItsScenario() throws IOException {
        Path stored = FILES.resolve("formats/df2b22c/explore");
        Path file = Files.writeString(
                folder.resolve("hunt-e2.json"),
                Files.readString(stored.resolve("hunt-e2.json")).replace("+df2b22c", "+unknown"));
        String scenario = stored.resolve("s.yaml").toString();

        assertThat(execute("explore", scenario, "--seeds=1..3", "--jobs=1", "--cover=none", "--out=" + folder))
                .contains("resuming after 2 runs");
        assertThat(HuntFile.read(file).revision()).isEqualTo(4);
    }

    @Test
    void aBaselineOpensAndCanBeComparedWith() {
        Path file = FILES.resolve("formats/baseline.json");
        assertThat(Baseline.read(file).cases()).singleElement().satisfies(small -> {
            assertThat(small.name()).isEqualTo("small");
            assertThat(small.runs()).hasSize(2);
        });
        assertThat(execute("baseline", "compare", file.toString())).contains("small");
    }

    @Test
    void aHistoryOpensWithItsSessionsBaselineAndSpooledRuns() throws IOException {
        unzip(FILES.resolve("formats/history.zip"), folder);
        Path file = folder.resolve("history/history.duckdb");
        try (HistoryStore store = HistoryStore.open(file)) {
            List<SessionRow> sessions = store.sessions(HistoryFilter.ALL, 10);
            assertThat(sessions).extracting(SessionRow::kind).containsExactly("sweep", "baseline save", "run");
            assertThat(sessions).extracting(SessionRow::runs).containsExactly(2L, 2L, 1L);
            assertThat(sessions.get(2).fingerprint()).isEqualTo("914702d9ea0865bf");
            assertThat(store.find("baseline", "released")).isPresent();
        }
        assertThat(execute("baseline", "compare", "released", "--history", file.toString()))
                .contains("small");
    }

    @Test
    void aProtocolThatWasCompiledThenRunsUnderFaults() throws IOException {
        Path scenario = Files.writeString(folder.resolve("mine.yaml"), """
            protocol: released-example
            nodes: 3
            clients: 2
            duration: 4s
            faults:
              - crash: {node: 0, at: 1s, restartAfter: 1s}
            """);
        assertThat(execute("--with", FILES.resolve("protocol.jar").toString(), "run", scenario.toString()))
                .startsWith("0")
                .contains("takeovers", "all checks held");
    }

    static void unzip(Path file, Path folder) throws IOException {
        try (InputStream bytes = Files.newInputStream(file);
                ZipInputStream zip = new ZipInputStream(bytes)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path target = folder.resolve(entry.getName());
                Files.createDirectories(target.getParent());
                Files.copy(zip, target);
            }
        }
    }

    /** The exit code, and all that was printed. */
    static String execute(String... words) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int exitCode = Lockstep.execute(words, stream, stream);
        return exitCode + printed.toString(StandardCharsets.UTF_8);
    }
}
