package dev.lockstep.cli.study;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.LockstepMapper;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** With several runs, {@code run}, {@code sweep} and {@code compare} take the same options, and give the same result. */
class ManyRunsTest {

    private static final String ECHO =
            "{name: few, protocol: echo, nodes: 1, clients: 1, duration: 2s, checks: {watchdog: null, recovery: null}, workload: {openLoop: {arrivals: POISSON, rate: 5, start: 0s, stop: 1s}}}";

    private static final String GRID =
            "~few.yaml --set nodes=1,2,3 --arm clients=2 --variant plain: --variant far:network.topology.mesh.delay=9ms --constraint nodes!=clients --seeds 1..3";

    @TempDir
    private Path directory;

    private record Output(int exitCode, String out, String err) {
        JsonNode json() {
            return LockstepMapper.json().readTree(out);
        }
    }

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(directory.resolve("few.yaml"), ECHO);
    }

    @Test
    void theCommandsAgreeOnArmsVariantsAndConstraintsAndResumeEachOther() {
        JsonNode first = execute("run " + GRID + " --json --out ~out").json();

        assertThat(first.at("/tables/cells/rows").findValues("labels"))
                .map(labels -> labels.path("nodes").asString("") + " "
                        + labels.path("variant").asString("") + " "
                        + labels.path("arm").asString(""))
                .containsExactly(
                        "1 plain clients=2",
                        "1 far clients=2",
                        "2 plain few",
                        "2 far few",
                        "3 plain few",
                        "3 plain clients=2",
                        "3 far few",
                        "3 far clients=2");
        assertThat(first.path("differences").findValuesAsString("nodes"))
                .isNotEmpty()
                .containsOnly("3");
        for (String command : List.of("run", "sweep", "compare")) {
            Output resumed = execute(command + " " + GRID + " --json --out ~out --resume");

            assertThat(resumed.err).contains("after 24 runs");
            for (String field : List.of("fingerprint", "cells", "differences", "tables", "status")) {
                assertThat(resumed.json().path(field)).as(command + " " + field).isEqualTo(first.path(field));
            }
        }
    }

    @Test
    void aVariantNeedsNoArm() {
        Output output = execute("run ~few.yaml --variant plain: --variant big:nodes=3 --set nodes=2 --json");

        assertThat(output.json().path("cells").findValuesAsString("variant")).containsExactly("plain", "big");
        assertThat(output.json().path("cells").findValuesAsString("scenarioHash"))
                .doesNotHaveDuplicates();
    }

    @Test
    void aComparisonDoesNotResumeAfterAnEditOfItsSecondScenario() throws IOException {
        Path other = Files.writeString(directory.resolve("other.yaml"), ECHO.replace("few", "other"));
        String command = "compare ~few.yaml ~other.yaml --seeds 1..2 --out ~out --resume";
        assertThat(execute(command).exitCode).isZero();

        Files.writeString(other, ECHO.replace("few", "other").replace("rate: 5", "rate: 9"));

        assertThat(execute(command).exitCode).isEqualTo(2);
    }

    @Test
    void trialsAreASweepOfOneCell() {
        String options = " ~few.yaml --set nodes=3 --set nodes=2 --seeds 1..3 --json --out ~";
        JsonNode run = execute("run" + options + "run").json();
        JsonNode sweep = execute("sweep" + options + "sweep").json();

        for (String field :
                List.of("/fingerprint", "/cells", "/failed", "/undecided", "/tables/cells", "/tables/seeds")) {
            assertThat(run.requiredAt(field)).as(field).isEqualTo(sweep.at(field));
        }
        assertThat(directory.resolve("run/runs.csv")).hasSameTextualContentAs(directory.resolve("sweep/runs.csv"));
    }

    @Test
    void trialsThatStoppedAtAViolationStayFailedWhenResumedAndASweepContinuesThem() {
        String options = " ~few.yaml --set options.breakAfter=6 --seeds 1..12 --json --out ~out --resume";
        JsonNode stopped = execute("run" + options).json();
        Output again = execute("run" + options);
        JsonNode all = execute("sweep" + options).json();

        assertThat(stopped.path("runs").longValue(0))
                .isEqualTo(stopped.path("failedSeed").longValue(0))
                .isLessThan(12);
        assertThat(stopped.required("complete").booleanValue(false)).isFalse();
        assertThat(all.required("complete").booleanValue(false)).isTrue();
        assertThat(again.exitCode).isOne();
        assertThat(again.json().path("fingerprint")).isEqualTo(stopped.path("fingerprint"));
        assertThat(all.path("runs").intValue(0)).isEqualTo(12);
    }

    @Test
    void trialsSupersedeTrialsButNoSweep() {
        assertThat(execute("run ~few.yaml --seeds 1..2 --out ~out").exitCode).isZero();
        assertThat(execute("run ~few.yaml --seeds 1..3 --set nodse=2 --out ~out").exitCode)
                .isEqualTo(2);
        assertThat(directory.resolve("out/runs.csv")).content().hasLineCount(3);
        assertThat(execute("run ~few.yaml --seeds 1..3 --out ~out").exitCode).isZero();
        assertThat(execute("compare --stored ~out/earlier-1 ~out --json")
                        .json()
                        .path("pairs")
                        .intValue(0))
                .isEqualTo(2);
        assertThat(execute("sweep ~few.yaml --seeds 1..3 --out ~out --resume").exitCode)
                .isZero();

        assertThat(execute("run ~few.yaml --seeds 1..2 --out ~out").err).contains("must not contain another sweep");
        assertThat(directory.resolve("out/runs.csv")).content().hasLineCount(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "sweep", "compare --arm clients=2"})
    void aCellWithAFailedSeedHasNoMeanInAnyFormat(String command) throws IOException {
        Output output = execute(
                command
                        + " ~few.yaml --set options.throwAfter=6 --seeds 1..12 --measure messages --json --report ~means.csv --out ~out");

        JsonNode cell = output.json().at("/cells/0");
        assertThat(cell.path("violations").intValue(0)).isBetween(1, 11);
        assertThat(cell.path("measures")).isEmpty();
        assertThat(output.json().path("differences")).isEmpty();
        assertThat(output.json().at("/tables/cells/rows/0/values").has("messages"))
                .isFalse();
        assertThat(output.json().at("/tables/cells/rows/0/verdict").asString(""))
                .startsWith("FAILED");
        assertThat(Files.readAllLines(directory.resolve("means.csv")).get(1)).matches("(few,)?,,,,\"?FAILED.*");
        assertThat(directory.resolve("out/cells.csv"))
                .content()
                .contains(",messages," + (12 - cell.path("violations").intValue(0)) + ",,,,,");
    }

    @Test
    void whatCannotApplyToArmsIsRejected() {
        assertThat(execute("sweep " + GRID + " --shard 1/2 --out ~out").err)
                .contains("--shard must not be combined with --arm");
        assertThat(execute("sweep ~few.yaml --arm nodes=2 --control arm=few").err)
                .contains("--control must not be combined with --arm");
    }

    private Output execute(String command) {
        CapturedOutput out = new CapturedOutput();
        CapturedOutput err = new CapturedOutput();
        String[] words = Stream.of((command + " --history none").split(" "))
                .map(word -> word.replace("~", directory + File.separator))
                .toArray(String[]::new);
        int exitCode = Lockstep.execute(words, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Output(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
}
