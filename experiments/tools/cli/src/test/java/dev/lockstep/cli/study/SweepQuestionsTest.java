package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** What a sweep can be asked beyond the means of its cells. */
@Tag("ci")
class SweepQuestionsTest {

    @TempDir
    private Path folder;

    @Test
    void bootstrapIntervalsAndQuantilesStandBesideStudents() throws IOException {
        Output output = sweep(
                "--set", "nodes=3,5", "--seeds", "1..9", "--bootstrap", "--quantile", "0.5,0.9", "--out", folder + "");
        assertThat(output.err).isEmpty();
        assertThat(output.out)
                .containsPattern("nodes +metric +bootstrap +quantile 0.5 +quantile 0.9")
                .contains("6 runs for 0.5, 36 runs for 0.9");
        List<String> cells = Files.readAllLines(folder.resolve("cells.csv"));
        assertThat(cells.get(0))
                .endsWith(",undecided,bcaLow95,bcaHigh95,quantile0.5,quantile0.5Low95,quantile0.5High95,"
                        + "quantile0.9,quantile0.9Low95,quantile0.9High95,bound,unreliable");
        assertThat(cells.get(1))
                .contains(",operationsPerSecond,9,")
                .endsWith(",,,,")
                .doesNotEndWith(",,,,,");
    }

    @Test
    void whoAsksForNothingHasTheFilesAsTheyWere() throws IOException {
        sweep("--seeds", "1..2", "--out", folder.toString());
        assertThat(Files.readAllLines(folder.resolve("cells.csv")).get(0))
                .endsWith(",low95,high95,undecided,bound,unreliable");
    }

    @Test
    void aSweepThatWasKeptIsAskedLater() throws IOException {
        String[] words = {"--set", "nodes=3,5", "--seeds", "1..8", "--out", folder.toString()};
        sweep(words);
        byte[] runs = Files.readAllBytes(folder.resolve("runs.jsonl"));
        Output output = sweep(Stream.concat(Stream.of(words), Stream.of("--resume", "--bootstrap"))
                .toArray(String[]::new));
        assertThat(output.out).contains("resumed      after 16 runs", "by BCa");
        assertThat(folder.resolve("runs.jsonl")).hasBinaryContent(runs);
        assertThat(Files.readAllLines(folder.resolve("cells.csv")).get(0))
                .endsWith(",bcaLow95,bcaHigh95,bound,unreliable");
    }

    @Test
    void eachCellIsComparedWithTheControlSeedBySeed() throws IOException {
        Output output = sweep(
                "--set",
                "nodes=3,5",
                "--set",
                "duration=2s,3s",
                "--seeds",
                "1..5",
                "--measure",
                "messages",
                "--control",
                "nodes=5",
                "--control",
                "duration=2s",
                "--out",
                folder.toString());
        assertThat(output.err).isEmpty();
        assertThat(output.out)
                .containsPattern("metric +cell +reference +difference")
                .contains("difference from the reference nodes=5, duration=2s,")
                .containsPattern("corrected for 3 comparisons\\s+\\(Holm\\)")
                .contains("messages sent of nodes=5, duration=3s is ");
        List<String> cells = Files.readAllLines(folder.resolve("cells.csv")).stream()
                .filter(line -> line.contains(",messages,"))
                .toList();
        assertThat(cells).hasSize(4);
        assertThat(cells.get(2)).startsWith("2,5,2s,").endsWith(",".repeat(8));
        assertThat(cells.get(3)).startsWith("3,5,3s,").doesNotEndWith(",".repeat(5));
    }

    @Test
    void eachCellGetsAsManySeedsAsItsPrecisionTakes() {
        Output output = sweep("--set", "duration=2s,4s", "--seeds", "1..90", "--until", "throughput ±1 %");
        assertThat(output.err).isEmpty();
        assertThat(output.out)
                .contains("every cell uses a prefix of the same seeds")
                .contains("until throughput ±1 %: reached in 2 of 2 cells, with 30 to 68 seeds")
                .contains("98 of 180 runs");
    }

    /** A process that is killed leaves rows up to anywhere, here up to the middle of the second cell. */
    @Tag("full")
    @Test
    void aResumedSweepGivesEachCellTheSameSeeds() throws IOException {
        String[] words = {
            "--set",
            "duration=2s,4s",
            "--seeds",
            "1..90",
            "--until",
            "throughput ±1 %",
            "--out",
            folder.toString(),
            "--resume"
        };
        sweep(words);
        List<String> files = List.of("runs.jsonl", "runs.csv", "cells.csv", "sweep.json");
        List<String> whole = new ArrayList<>();
        for (String file : files) {
            whole.add(Files.readString(folder.resolve(file)));
        }
        Path rows = folder.resolve("runs.jsonl");
        Files.write(rows, Files.readAllLines(rows).subList(0, 75));
        Output output = sweep(words);
        assertThat(output.err).isEmpty();
        assertThat(output.out).contains("resumed      after 75 runs");
        for (String file : files) {
            assertThat(folder.resolve(file)).hasContent(whole.get(files.indexOf(file)));
        }
        words[5] = "throughput ±2 %";
        assertThat(sweep(words).err).contains("until changed from throughput ±1 % to throughput ±2 %");
    }

    @Test
    void whatIsNotPreciseEnoughWithAllSeedsIsTold() {
        Output output = sweep("--seeds", "1..31", "--until", "throughput +-0.001", "--json");
        assertThat(output.exitCode).isZero();
        JsonNode report = LockstepMapper.json().readTree(output.out);
        assertThat(report.get("complete").booleanValue(false)).isTrue();
        assertThat(report.get("until").get(0).stringValue(null)).endsWith("reached in 0 of 1 cell");
        assertThat(report.get("until").get(1).stringValue(null)).startsWith("not reached in cell 0 with 31 seeds: ±");
    }

    @Test
    void theParameterThatExplainsAMeasureIsNamed() {
        Output output = sweep(
                "--set",
                "nodes=3,5",
                "--set",
                "duration=2s,4s",
                "--seeds",
                "1..5",
                "--measure",
                "messages",
                "--sensitivity");
        assertThat(output.err).isEmpty();
        assertThat(output.out)
                .containsPattern("messages sent +duration +9\\d\\.\\d +9\\d\\.\\d")
                .containsPattern("messages sent +seeds +\\d\\.\\d");
    }

    /** Losses cost throughput and save no message that was sent. */
    @Test
    void theCellsThatNoneOutdoesAreTheFront() {
        Output output = sweep(
                "--set",
                "duration=2s,4s",
                "--set",
                "network.loss=0,0.3",
                "--seeds",
                "1..9",
                "--pareto",
                "succeeded,+messages",
                "--json");
        assertThat(output.err).isEmpty();
        JsonNode points = LockstepMapper.json().readTree(output.out).at("/tables/pareto/rows");
        assertThat(points).hasSize(4);
        assertThat(points.get(0).at("/values/front").stringValue(null)).isEqualTo("yes");
        assertThat(points.get(3).at("/values/front").stringValue(null)).isEqualTo("no");
    }

    @Test
    void parquetHasTheRunsWithTheirTypesAndTheSameBytesForAnyNumberOfWorkers() throws IOException, SQLException {
        for (String workers : List.of("1", "3")) {
            Output output = sweep(
                    "--set",
                    "nodes=3,5",
                    "--set",
                    "duration=2s,3s",
                    "--seeds",
                    "1..3",
                    "--parquet",
                    "--parallel",
                    workers,
                    "--out",
                    folder.resolve(workers).toString());
            assertThat(output.err).isEmpty();
        }
        Path file = folder.resolve("1/runs.parquet");
        assertThat(file).hasSameBinaryContentAs(folder.resolve("3/runs.parquet"));
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                ResultSet row = connection
                        .createStatement()
                        .executeQuery("SELECT count(*), typeof(any_value(nodes)), typeof(any_value(duration)),"
                                + " sum(messages) > 0, typeof(any_value(fingerprint)), max(seed) FROM '" + file
                                + "'")) {
            assertThat(row.next()).isTrue();
            assertThat(Stream.of(1, 2, 3, 4, 5, 6).map(column -> text(row, column)))
                    .containsExactly("12", "DOUBLE", "VARCHAR", "true", "VARCHAR", "3");
        }
    }

    private static String text(ResultSet row, int column) {
        try {
            return row.getString(column);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void theAnswersAreInTheJsonToo() {
        Output output = sweep("--set", "nodes=3,5", "--seeds", "1..8", "--json", "--bootstrap", "--control", "nodes=3");
        JsonNode report = LockstepMapper.json().readTree(output.out);
        assertThat(report.at("/tables/estimates/rows/0/values/bootstrap/low95").isNumber())
                .isTrue();
        assertThat(report.at("/arms/0").stringValue(null)).isEqualTo("nodes=3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--quantile 1 | --quantile 1.0 must be above 0 and below 1, such as 0.9",
                "--quantile high | high",
                "--control nodes=3 | --control nodes=3 requires other cells to compare with: --set nodes=3,5 gives two",
                "--set nodes=3,5 --control nodes=4 | --control nodes=4 must be a cell of the sweep: nodes=3 or nodes=5",
                "--set nodes=3,5 --set clients=1,2 --control nodes=3 |"
                        + " --control nodes=3 must match one cell, but matches 2: nodes=3 clients=1, nodes=3 clients=2",
                "--until latency.p98+-2% | --until latency.p98+-2%: the metric latency.p98 is unknown; it is measured only on request",
                "--until latency.p99 | must be a metric and a margin of error for its mean, such as 'latency.p99 +-2%'",
                "--until latency.p99+- | must be a metric and a margin of error for its mean, such as 'latency.p99 +-2%'",
                "--until latency.p99+-0% | --until latency.p99+-0%: 0% must be above 0",
                "--until latency.p99+-x% | x% must be a percentage of the mean, such as 2%",
                "--until latency.p99+-5 | the bound 5 must be a duration with a unit, such as 500ms",
                "--until throughput+-2% | requires at least 30 seeds, but has 10: --seeds 1..1000",
                "--shard 1/2 --out never --seeds 1..50 --until throughput+-2% |"
                        + " requires all seeds of a cell, but --shard 1/2 runs only some",
                "--sensitivity | --sensitivity requires a parameter that varies and at least two seeds",
                "--pareto throughput | --pareto throughput must name two metrics, such as throughput,latency.p99",
                "--pareto throughput,throughput | must name two metrics, such as throughput,latency.p99",
                "--pareto throughput,latncy | --pareto throughput,latncy: the metric latncy is unknown",
                "--parquet | --parquet requires --out DIR",
                "--measure nothing --bootstrap | --measure nothing is unknown"
            })
    void aQuestionThatHasNoAnswerIsToldInOneLine(String arguments, String message) {
        Output output = sweep(arguments.split(" "));
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).isEmpty();
        assertThat(output.err.lines())
                .singleElement()
                .asString()
                .startsWith("lockstep: ")
                .contains(message);
    }

    @Test
    void allQuestionsThatHaveNoAnswerAreToldAtOnce() {
        Output output =
                sweep("--quantile", "2", "--control", "nodes=3", "--until", "it", "--sensitivity", "--pareto", "it");
        assertThat(output.err.lines()).hasSize(6).first().asString().contains("because of 5 errors");
    }

    @Test
    void aCellThatLacksAMetricWithSomeSeedsIsMarkedAndNotOnTheFront() {
        Output output = sweep(
                "--set=protocol=raft",
                "--set=nodes=3",
                "--set=duration=1300ms,3s",
                "--set=workload={openLoop: {rate: 50, start: 0s}}",
                "--seeds=1..6",
                "--measure=wholeRun.latency.p99",
                "--pareto=batches,wholeRun.latency.p50");

        assertThat(output.out)
                .containsPattern("1300ms .* – \\([1-5] of 6 runs\\)")
                .containsPattern("1300ms.* is not on the front: .* has a value in [1-5] of 6 runs")
                .doesNotContain("possibly")
                .containsPattern("3s .* yes")
                .contains("p99 latency, whole run (ms)", "batches has no registered direction");
    }

    @Test
    void aLowerBoundIsNeitherOnTheFrontNorPrecise() {
        Output output = sweep(
                "--set=protocol=raft",
                "--set=nodes=3",
                "--set=duration=1300ms",
                "--set=workload={openLoop: {rate: 50, start: 0s}}",
                "--seeds=1..30",
                "--measure=latency.p50",
                "--quantile=0.99",
                "--until=latency.p50 +-90%",
                "--pareto=messages,latency.p50");

        assertThat(output.out)
                .containsPattern("above .* possibly")
                .containsPattern("p50 latency \\(ms\\) .* above .* above ")
                .contains("latency.p50 is only a lower bound", "with 30 seeds: the mean is only a lower bound");
    }

    private static Output sweep(String... args) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = Verbose.execute(
                Stream.concat(Stream.of("sweep", "echo-test"), Stream.of(args)).toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
