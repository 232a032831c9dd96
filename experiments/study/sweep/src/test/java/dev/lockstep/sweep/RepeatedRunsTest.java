package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.DirectoryLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** The outdated sweeps here have the version of this build, as those of another build without Git would. */
class RepeatedRunsTest {
    private static final SweepPlan PLAN = Sweep.of(
                    ScenarioTree.parse("{name: base, protocol: echo, duration: 2s, workload: {openLoop: {rate: 100}}}"))
            .axis("options.breakAfter", "20", "0")
            .seeds(1, 3)
            .plan();

    @TempDir
    private Path directory;

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 4, 6})
    void anOutdatedSweepResumesToTheFilesOfANewOne(int rows) throws IOException {
        Path old = outdated(run("old", execution(PLAN)), rows);

        run("old", execution(PLAN));

        assertSameRows(old, run("new", execution(PLAN)));
        assertThat(old.resolve("timing.csv")).content().hasLineCount(1 + PLAN.runs());
    }

    @Test
    void aFailedRunGetsItsCapsule() throws IOException {
        Path old = outdated(run("old", execution(PLAN)), 1);

        SweepFolders.resume(old, PLAN).close();

        assertThat(SweepFolder.capsules(old)).isDirectoryContaining("glob:**cell-0*");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aStoppingRuleDecidesAgainWithTheNewValues(int seeds) throws IOException {
        Path old = outdated(run("old", execution(PLAN).stoppingCells(after(2))), 3);

        run("old", execution(PLAN).stoppingCells(after(seeds)));

        assertSameRows(old, run("new", execution(PLAN).stoppingCells(after(seeds))));
    }

    @Test
    void aRunThatDoesNotRepeatIsNamedAndNothingChanges() throws IOException {
        Path old = outdated(run("old", execution(PLAN)), 5);
        changeFingerprint(old, 4);
        Map<Path, String> before = contents(old);

        assertThatThrownBy(() -> SweepFolders.resume(old, PLAN))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContaining("must repeat, but cell 1 (options.breakAfter=0) with seed 2 has the fingerprint");

        assertThat(contents(old)).isEqualTo(before);
    }

    @Test
    void anInterruptedRepeatChangesNothing() throws IOException {
        Path old = outdated(run("old", execution(PLAN)), 5);
        Map<Path, String> before = contents(old);
        SweepExecution execution = execution(PLAN);
        execution.preparing(run -> {
            if (run.seed() == 3) {
                execution.stop();
            }
        });

        assertThatThrownBy(() -> run("old", execution)).isInstanceOf(CancellationException.class);

        assertThat(contents(old)).isEqualTo(before);
    }

    @Test
    void theScratchFilesOfAKilledProcessAreDiscarded() throws IOException {
        Path old = outdated(run("old", execution(PLAN)), 2);
        Files.writeString(Files.createDirectory(old.resolve(".repeated-1")).resolve("runs.jsonl"), "{");

        assertSameRows(run("old", execution(PLAN)), run("new", execution(PLAN)));
        assertThat(old.resolve(".repeated-1")).doesNotExist();
    }

    @Test
    void aShardThatDoesNotRepeatIsRejectedBeforeAnythingIsWritten() throws IOException {
        Path first = outdated(run("first", execution(PLAN.part(new Shard(1, 2)))), 3);
        StoredSweep stored = StoredSweep.read(first);
        stored.with(stored.lockstepVersion(), true).write(first);
        changeFingerprint(first, 2);
        Path second = run("second", execution(PLAN.part(new Shard(2, 2))));
        Path out = Files.createDirectory(directory.resolve("out"));

        try (ShardedSweep shards = ShardedSweep.open(List.of(second, first))) {
            assertThatThrownBy(() -> shards.execution(out, line -> {}))
                    .hasMessageContaining(first + " must repeat, but cell 1 (options.breakAfter=0) with seed 2");
        }

        assertThat(out).isEmptyDirectory();
    }

    private static CellStopping after(int seeds) {
        return run -> run.result().seed() == seeds;
    }

    private static SweepExecution execution(SweepPlan plan) {
        return new SweepExecution(plan, 2, RunExecutor.SIMULATED);
    }

    private Path run(String name, SweepExecution execution) {
        try (DirectoryLock lock = DirectoryLock.acquire(directory.resolve(name));
                SweepFolder files = SweepFolder.resume(lock, execution, false, line -> {})) {
            files.finish(execution.run(files.saving(execution, true, line -> {}, SweepSink.NONE)));
        }
        return directory.resolve(name);
    }

    /** Leaves some rows with another value of a metric, a partial row after them, and no record of their definitions. */
    private static Path outdated(Path sweep, int rows) throws IOException {
        StringBuilder kept = new StringBuilder();
        for (String row : Files.readAllLines(sweep.resolve("runs.jsonl")).subList(0, rows)) {
            kept.append(row.replace("\"operationsPerSecond\":", "\"operationsPerSecond\":-"))
                    .append('\n');
        }
        Files.writeString(sweep.resolve("runs.jsonl"), kept + "{\"lockstepVer");
        Path plan = sweep.resolve("sweep.json");
        ObjectNode fields = (ObjectNode) LockstepMapper.json().readTree(Files.readString(plan));
        Files.writeString(
                plan, fields.put("complete", false).without("metricRevisions").toString());
        return sweep;
    }

    private static void changeFingerprint(Path sweep, int row) throws IOException {
        Path file = sweep.resolve("runs.jsonl");
        List<String> rows = new ArrayList<>(Files.readAllLines(file));
        rows.set(row, rows.get(row).replaceAll("(\"fingerprint\":\").{8}", "$100000000"));
        Files.writeString(file, String.join("\n", rows));
    }

    private static void assertSameRows(Path actual, Path expected) {
        for (String file : List.of("runs.csv", "runs.jsonl", "cells.csv", "sweep.json")) {
            assertThat(actual.resolve(file)).hasSameBinaryContentAs(expected.resolve(file));
        }
    }

    private static Map<Path, String> contents(Path sweep) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(sweep)) {
            for (Path file : files.toList()) {
                contents.put(file, Files.isDirectory(file) ? "" : Files.readString(file));
            }
        }
        return contents;
    }
}
