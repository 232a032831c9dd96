package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShardedSweepTest {

    @TempDir
    private Path folder;

    /** Three cells and three seeds; checks fail in one of the cells. */
    private static Sweep sweep() {
        return Sweep.of(ScenarioTree.parse("{name: base, protocol: echo, duration: 2s}"))
                .parameter("nodes=2..40")
                .parameter("options.breakAfter=0,50")
                .design(new Design(Design.Kind.SOBOL, 3, 5))
                .constraint("nodes > 2")
                .seeds(1, 3);
    }

    /** With eleven shards there are two without any run. */
    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4, 11})
    void shardsPutTogetherHaveTheBytesOfTheWhole(int count) throws IOException {
        Path whole = keep(sweep().prepare(), "whole");
        List<Path> shards = IntStream.rangeClosed(1, count)
                .mapToObj(number -> keep(sweep().shard(new Shard(number, count)).prepare(), "shard-" + number))
                .toList();
        try (ShardedSweep merged = ShardedSweep.open(shards.stream().sorted().toList())) {
            keep(merged.execution(folder, line -> {}), "merged");
        }
        for (String file : List.of("runs.csv", "runs.jsonl", "cells.csv", "sweep.json")) {
            assertThat(folder.resolve("merged").resolve(file)).hasSameBinaryContentAs(whole.resolve(file));
        }
        try (Stream<Path> capsules = Files.list(whole.resolve("capsules"))) {
            assertThat(capsules)
                    .isNotEmpty()
                    .allSatisfy(capsule -> assertThat(
                                    folder.resolve("merged/capsules").resolve(capsule.getFileName()))
                            .hasSameBinaryContentAs(capsule));
        }
    }

    @Tag("ci")
    @Test
    void shardsThatAreMissingDoubledOrNotCompleteAreNamed() {
        Path first = keep(sweep().shard(new Shard(1, 4)).prepare(), "first");
        Path again = keep(sweep().shard(new Shard(1, 4)).prepare(), "again");
        Path other = keep(sweep().seeds(1, 5).shard(new Shard(2, 4)).prepare(), "other");
        SweepExecution stopped = sweep().shard(new Shard(3, 4)).prepare();
        stopped.stop();
        Path third = keep(stopped, "third");
        assertThat(problems(first, again, other, third))
                .containsExactly(
                        "shard 1/4 must appear only once, but is in " + first + " and " + again,
                        "directory=" + other + " must contain a shard of the same sweep as " + first
                                + ", but differs: seeds changed from 1..3 to 1..5",
                        "shard 3/4 in " + third + " must be complete: finish it with --resume",
                        "shard 2/4 is missing",
                        "shard 4/4 is missing");
        assertThat(problems(folder.resolve("nowhere")))
                .singleElement()
                .asString()
                .contains("has no sweep.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0/4", "5/4", "1/0", "1", "a/b", "-1/4", ""})
    void aShardThatThereIsNotIsRefused(String text) {
        assertThatThrownBy(() -> Shard.parse(text))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("--shard " + text + " must ");
    }

    @Tag("ci")
    @Test
    void shardsOfOneEarlierReleaseMergeEvenIfThisOneSimulatesThemDifferently() throws IOException {
        try (ShardedSweep merged = ShardedSweep.open(List.of(ofEarlierRelease(1), ofEarlierRelease(2)))) {
            Path whole = keep(merged.execution(folder, line -> {}), "merged");
            assertThat(StoredSweep.read(whole).readRuns(whole)).hasSize(9);
        }
    }

    @Tag("ci")
    @Test
    void shardsOfReleasesThatSimulateDifferentlyAreRejected() throws IOException {
        List<Path> mixed =
                List.of(ofEarlierRelease(1), keep(sweep().shard(new Shard(2, 2)).prepare(), "new"));
        try (ShardedSweep shards = ShardedSweep.open(mixed)) {
            assertThatThrownBy(() -> shards.execution(folder, line -> {}))
                    .hasMessageContaining("lockstep earlier simulated it differently");
        }
    }

    private Path ofEarlierRelease(int number) throws IOException {
        Path shard = keep(sweep().shard(new Shard(number, 2)).prepare(), "earlier-" + number);
        for (Path file : List.of(shard.resolve("sweep.json"), shard.resolve("runs.jsonl"))) {
            Files.writeString(
                    file,
                    Files.readString(file)
                            .replace(LockstepVersion.current(), "earlier")
                            .replaceAll("(\"(scenarioHash|fingerprint)\":\").{8}", "$100000000"));
        }
        return shard;
    }

    private static List<String> problems(Path... folders) {
        return catchThrowableOfType(InvalidSweepException.class, () -> ShardedSweep.open(List.of(folders)))
                .problems();
    }

    private Path keep(SweepExecution execution, String name) {
        Path kept = folder.resolve(name);
        try {
            Files.createDirectory(kept);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        try (SweepFolder files = SweepFolders.create(kept, execution.plan())) {
            files.finish(execution.run(run -> {
                Capsule capsule = run.capsule();
                if (capsule != null) {
                    capsule.write(
                            SweepFolder.capsules(kept), "cell-" + run.cell().index());
                }
                files.completed(run);
            }));
        }
        return kept;
    }
}
