package dev.lockstep.cli.failure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.explore.corpus.CorpusStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code explore --shard} and {@code merge}. In the commands, {@code @name} is a temporary directory. */
@Tag("ci")
class ExplorationMergeTest {

    private static final String EXPLORE = "explore echo-test --set duration=2s --strategy random --json ";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path directory;

    @Test
    void mergedShardsEqualTheWholeAndResumeLikeIt() {
        assertThat(run(EXPLORE + "--seeds 1..2 --shard 1/2 --out @a")).isZero();
        assertThat(run(EXPLORE + "--seeds 1..5 --shard 1/2 --out @a")).isZero();
        assertThat(run(EXPLORE + "--seeds 1..5 --shard 2/2 --out @b")).isZero();
        assertThat(run("merge @b @a --out @merged --json")).isZero();
        List<JsonNode> merged = totals();
        assertThat(run(EXPLORE + "--seeds 1..7 --out @merged")).isZero();
        List<JsonNode> resumed = totals();

        run(EXPLORE + "--seeds 1..5 --out @whole");
        assertThat(merged).isEqualTo(totals());
        run(EXPLORE + "--seeds 1..7 --out @whole");
        assertThat(resumed).isEqualTo(totals());
    }

    @Test
    void aFailureOfSeveralShardsIsReportedOnceWithItsArtifacts() {
        String broken = EXPLORE + "--set options.breakAfter=5 --seeds 1..3 ";
        assertThat(run(broken + "--shard 1/2 --out @a")).isEqualTo(ExitCode.FAILED);
        assertThat(run(broken + "--shard 2/2 --out @b")).isEqualTo(ExitCode.FAILED);

        assertThat(run("merge @b @a --out @merged --json")).isEqualTo(ExitCode.FAILED);
        assertThat(json().path("failures")).singleElement().satisfies(failure -> {
            assertThat(failure.path("seed").asInt(0)).isEqualTo(1);
            assertThat(failure.path("times").asInt(0)).isEqualTo(3);
            assertThat(List.of("capsule", "scenarioFile", "testFile", "picture"))
                    .allSatisfy(file -> assertThat(Path.of(failure.path(file).asString("")))
                            .hasParent(directory.resolve("merged")));
        });
        assertThat(run(broken + "--out @merged")).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void corporaAreCombined() {
        String guided = "explore rumor --set nodes=4 --cover none --seeds 1..2 ";
        run(guided + "--shard 1/2 --out @a");
        run(guided + "--shard 2/2 --out @b");
        run("merge @a @b --out @merged");

        assertThat(corpus("merged")).hasSize(2).containsAll(corpus("a")).containsAll(corpus("b"));
    }

    @Test
    void shardsThatDoNotMakeAWholeAreNamed() throws IOException {
        run(EXPLORE + "--seeds 1..2 --shard 1/2 --out @a");
        run(EXPLORE + "--seeds 1..2 --shard 2/2 --out @unfinished --budget 1ns");
        run(EXPLORE + "--seeds 1..2 --shard 2/2 --out @nodes --set nodes=2");
        run(EXPLORE + "--seeds 3..4 --shard 2/2 --out @seeds");
        run(EXPLORE + "--seeds 1 --out @whole");
        Files.writeString(Files.createDirectory(directory.resolve("sweep")).resolve("sweep.json"), "{}");

        assertRejected("merge @a --out @merged", "shard 2/2 is missing");
        assertRejected("merge @a @a --out @merged", "shard 1/2 must appear only once");
        assertRejected("merge @a @unfinished --out @merged", "unfinished must be complete");
        assertRejected("merge @a @nodes --out @merged", "nodes must contain a shard of the same exploration");
        assertRejected("merge @a @seeds --out @merged", "--seeds changed from 1..2 to 3..4");
        assertRejected("merge @a @whole --out @merged", "has an exploration without --shard");
        assertRejected("merge @a @absent --out @merged", "absent must contain one shard");
        assertRejected("merge @a @sweep --out @merged", "sweep has a sweep");
        assertRejected("merge @a --out @merged --measure throughput", "must not be set");
        assertRejected("merge @a --out @whole", "must not contain another exploration");
        assertThat(directory.resolve("merged")).doesNotExist();

        assertRejected(EXPLORE + "--seeds 1..2 --shard 2/2 --out @a", "belongs to shard 1/2, not to shard 2/2");
        assertRejected(EXPLORE + "--seeds 1..2 --out @a", "belongs to shard 1/2");
        assertRejected(EXPLORE + "--seeds 1..2 --shard 1/2", "requires --out");
        assertRejected("explore raft --strategy exhaustive --on local", "must not be set with --strategy exhaustive");
    }

    private void assertRejected(String command, String message) {
        assertThat(run(command)).as(command).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(err.toString(UTF_8)).contains(message);
    }

    private List<Path> corpus(String name) {
        return CorpusStore.list(CorpusStore.in(directory.resolve(name), "rumor")).stream()
                .map(Path::getFileName)
                .toList();
    }

    private List<JsonNode> totals() {
        return Stream.of("runs", "events", "states", "checks", "coverage")
                .map(json()::required)
                .toList();
    }

    private JsonNode json() {
        return LockstepMapper.json().readTree(out.toString(UTF_8));
    }

    private int run(String command) {
        out.reset();
        err.reset();
        String[] words = Stream.of(command.split(" "))
                .map(word -> word.startsWith("@")
                        ? directory.resolve(word.substring(1)).toString()
                        : word)
                .toArray(String[]::new);
        return Verbose.execute(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
    }
}
