package dev.lockstep.cli.study;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.golden.Golden;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class SweepCommandTest {

    private static final Golden GOLDEN = Golden.of(SweepCommandTest.class);

    @TempDir
    private Path folder;

    @Test
    void theTableHasARowForEachCell() {
        Output output = sweep("--set", "nodes=3,5", "--set", "clients=2", "--seeds", "1..3");
        assertThat(output.exitCode).isZero();
        assertThat(output.err).isEmpty();
        assertThat(output.out).contains("6 of 6 runs").endsWith("all checks held in all runs\n");
        GOLDEN.verify("two cells", CapturedOutput.stable(output.out, folder));
    }

    @Test
    void oneSeedHasAMeanAndNoInterval() {
        Output output = sweep("--seed", "7");
        assertThat(output.out)
                .contains(", seed 7\n")
                .contains("a confidence interval requires at least two seeds")
                .doesNotContain("±");
    }

    @Test
    void otherMeasuresCanBeChosen() {
        Output output = sweep("--seeds", "1..2", "--measure", "messages", "--measure", "bytes");
        assertThat(output.out).contains("messages", "bytes").doesNotContain("latencyP50Millis");
    }

    @Test
    void aThresholdHoldsForEveryRunOfASweep() {
        Output output = sweep("--set", "nodes=3,5", "--seeds", "1..2", "--threshold", "latency.p95<1us");
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out).contains("latency.p95<1us  CROSSED in 4 of 4 runs; at worst ");
        Output mistaken = sweep("--set", "nodes=none", "--threshold", "latency.p95<soon", "--seeds", "x");
        assertThat(mistaken.exitCode).isEqualTo(2);
        assertThat(sweep("--threshold", "latency.p95<soon", "--measure", "nothing").err)
                .contains("because of 2 errors")
                .contains("the bound soon must be a duration");
    }

    @Test
    void aSweepWithoutClientsSaysWhatItCanShow() {
        Output output = sweep("--seeds", "1", "--set", "protocol=raft", "--set", "clients=0");
        assertThat(output.exitCode).isZero();
        assertThat(output.out).contains("no clients").contains("elections");
    }

    @Test
    void jsonOutputIsOneObjectAndNothingElse() {
        Output output = sweep("--set", "nodes=3,5", "--seeds", "1..2", "--json");
        assertThat(output.out.lines()).hasSize(1);
        assertThat(output.err).isEmpty();
        JsonNode report = LockstepMapper.json().readTree(output.out);
        assertThat(report.get("runs").intValue(0)).isEqualTo(4);
        assertThat(report.get("complete").booleanValue(false)).isTrue();
        JsonNode cell = report.get("cells").get(1);
        assertThat(cell.get("parameters").get("nodes").stringValue(null)).isEqualTo("5");
        assertThat(cell.get("measures").get("latencyP99Millis").get("halfWidth").isNumber())
                .isTrue();
    }

    @Tag("ci")
    @Test
    void aFailedCheckGoesOnAndLeavesACapsuleThatReplays() throws IOException {
        Output output = sweep("--set", "options.breakAfter=0,100", "--seeds", "1..30", "--out", folder.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("60 of 60 runs")
                .contains("\noptions.breakAfter=100, seed 1: violation of answer-limit at event ")
                .contains("and 10 more failed runs\n")
                .endsWith("\nA CHECK FAILED in 30 of 60 runs\n");
        Path first = folder.resolve("capsules/capsule-echo-test-cell-1-seed-1.json");
        assertThat(output.out.lines().limit(10))
                .filteredOn(line -> line.startsWith("replay   "))
                .singleElement()
                .asString()
                .endsWith(" replay " + first);
        try (Stream<Path> capsules = Files.list(folder.resolve("capsules"))) {
            assertThat(capsules).hasSize(30);
        }
        assertThat(execute("replay", first.toString()).out).contains("\nreproduced: answer number 100");
        List<String> rows = Files.readAllLines(folder.resolve("runs.csv"));
        assertThat(rows.get(31)).contains(",VIOLATION,answer-limit,");
        // a run without a violation is idle at its end, unless a request is in flight
        assertThat(rows.subList(1, 31))
                .allSatisfy(row -> assertThat(row).containsPattern(",(IDLE|TIME_LIMIT),,"))
                .anyMatch(row -> row.contains(",TIME_LIMIT,,"));
    }

    @Test
    void aSweepInWhichEveryCheckFailsSaysWhyThereAreNoFigures() {
        Output output = sweep("--set", "options.breakAfter=5", "--seeds", "1..2", "--out", folder.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("a cell in which a check failed has no means")
                .doesNotContain("no clients");
    }

    @Test
    void aDefectEndsTheSweepAndNamesTheCommandThatRunsItAlone() throws IOException {
        Output output = sweep(
                "--set",
                "options.throwAfter=0,-1",
                "--set",
                "description=a 'b",
                "--seeds",
                "4..5",
                "--out",
                folder.toString());
        assertThat(output.exitCode).isEqualTo(3);
        assertThat(output.err)
                .contains("cell 1 (options.throwAfter=-1 description=a 'b), seed 4: ")
                .contains("planted defect");
        assertThat(output.err.lines().reduce("", (before, last) -> last))
                .startsWith("to reproduce this run: ")
                .containsPattern(" run .*aborted-.*\\.yaml\"? --seed 4$");
        assertThat(Files.readAllLines(folder.resolve("runs.jsonl"))).hasSize(2);
    }

    @Test
    void aNodeThatThrowsFailsItsRunsAndStopsNoOthers() {
        Output output = sweep("--set", "options.throwAfter=3,0", "--seeds", "4..5", "--out", folder.toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("options.throwAfter=3, seed 5: violation of node-failed at event ", "planted failure")
                .contains("A CHECK FAILED in 2 of 4 runs\n");
    }

    @Test
    void everyMistakeIsToldInALineOfItsOwnAndNothingIsWritten() throws IOException {
        Path out = folder.resolve("out");
        Output output = sweep(
                "--set",
                "nodes=3,abc",
                "--set",
                "network.loss=0,2",
                "--set",
                "clients=1,,2",
                "--set",
                "nodes=5",
                "--seeds",
                "5..1",
                "--parallel",
                "-2",
                "--measure",
                "nonsense",
                "--out",
                out.toString());
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).isEmpty();
        assertThat(output.err.lines())
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("lockstep: nothing was run because of 7 errors:"),
                        line -> assertThat(line).startsWith("  --set clients=1,,2 must not have an empty value"),
                        line -> assertThat(line).startsWith("  --seeds 5..1 must be in ascending order: write 1..5"),
                        line -> assertThat(line).startsWith("  --parallel -2 must be between 1 and 1024"),
                        line -> assertThat(line).startsWith("  --set nodes must appear only once"),
                        line -> assertThat(line).startsWith("  network.loss=2.0 must be a probability"),
                        line -> assertThat(line).startsWith("  nodes=abc must be an integer"),
                        line -> assertThat(line).startsWith("  --measure nonsense is unknown"));
        assertThat(out).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--set nodes | --set nodes must have the form path=value1,value2",
                "--set =3 | --set =3 must have the form path=value1,value2",
                "--set nodes=3,3 | --set nodes=3,3 must have each value once, but has 3 more than once",
                "--set nodes= | --set nodes= must not have an empty value",
                "--set faults=[1,2 | --set faults=[1,2 has a [ that is not closed",
                "--set nodes=0 | nodes=0 must be between 1 and 1000000",
                "--seeds x | --seeds x must be a count such as 50",
                "--parallel 0 | --parallel 0 must be between 1 and 1024",
                "--parallel x | x must be an integer",
                "--measure elections | --measure elections is unknown",
                "--seedz 4 | did you mean",
                "--design sobol | design.cells=0 must be between 1 and 100000: the number of combinations that the Sobol design samples",
                "--design square | --design square must be one of GRID, RANDOM, LATIN_HYPERCUBE, SOBOL",
                "--set nodes=9..3 | --set nodes=9..3 is an empty range: write 3..9",
                "--set nodes=3..9 | --set nodes=3..9 must have a step in a grid",
                "--constraint nodes>99 | must accept at least one combination, but rejects 1 of 1",
                "--set experiment.logs=1 | --set experiment.logs=1 must name a field of the scenario",
                "--resume | --resume requires --out DIR",
                "--shard 1/2 | --shard 1/2 requires --out DIR",
                "--shard 3/2 --out nowhere | --shard 3/2 must be between 1/2 and 2/2",
                "--seeds 1..1000001 | the sweep has 1,000,001 runs, which is more than 1,000,000: add --yes to run it",
                "--seeds 1..5000000 --set nodes=1,2,3 | 3 (nodes) x 5000000 (seeds) = 15,000,000 runs"
            })
    void oneMistakeIsToldInOneLine(String arguments, String message) {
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
    void aFileCanSayAllOfASweep() throws IOException {
        Path file = Files.writeString(folder.resolve("study.yaml"), """
                scenario: echo-test
                set: {clients: 2, faults: []}
                parameters:
                  nodes: 3..7 step 2
                  network.loss: [0, 0.1]
                constraints: [nodes * network.loss < 0.6]
                seeds: 1..2
                measures: [messages]
                thresholds: [messages>=1]
                """);
        Output output = execute("sweep", file.toString());
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .contains("; 5 cells of a grid; clients=2, faults=[]\n", "10 of 10 runs")
                .containsPattern("network.loss +messages sent ")
                .contains("messages>=1  met");
        assertThat(execute("sweep", file.toString(), "--set", "nodes=3", "--seed", "5", "--design", "grid").out)
                .contains(", 3 nodes, ", ", seed 5; 2 cells of a grid; clients=2, faults=[]\n")
                .contains("2 of 2 runs");
    }

    @Test
    void aFileOfASweepThatIsWrongNamesItsFields() throws IOException {
        Path file = folder.resolve("study.yaml");
        Files.writeString(file, "{scenario: echo-test, parameters: {nodes: [3]}, sedes: 1}");
        assertThat(execute("sweep", file.toString()).err).contains(file + ": sedes=1 is unknown, did you mean seeds?");
        Files.writeString(file, "{scenario: echo-test, parameters: {nodes: []}}");
        assertThat(execute("sweep", file.toString()).err).contains("parameters.nodes=[] must have a value");
        Files.writeString(file, "{scenario: echo-test, design: {kind: sobol}}");
        assertThat(execute("sweep", file.toString()).err).contains("design.cells=0 must be between 1 and 100000");
    }

    @Tag("ci")
    @Test
    void aDesignThatDrawsHasAsManyCellsAsItWasTold() {
        Output output =
                sweep("--design", "latin-hypercube", "--cells", "12", "--set", "nodes=2..40", "--seeds", "1..2");
        assertThat(output.exitCode).isZero();
        assertThat(output.out).contains("; 12 cells of a Latin hypercube\n").contains("24 of 24 runs");
    }

    @Test
    void aSweepGoesOnInItsFolderAndAChangedOneIsRefused() throws IOException {
        String out = folder.resolve("kept").toString();
        Output first = sweep("--set", "options.breakAfter=0,100", "--seeds", "1..3", "--out", out, "--resume");
        assertThat(first.out).contains("resumed      after 0 runs saved in " + out);
        Output again = sweep("--set", "options.breakAfter=0,100", "--seeds", "1..3", "--out", out, "--resume");
        assertThat(again.exitCode).isEqualTo(1);
        assertThat(again.out)
                .contains("resumed      after 6 runs saved in " + out, "A CHECK FAILED in 3 of 6 runs")
                .contains("capsule  " + out);
        Output changed = sweep("--set", "options.breakAfter=0,99", "--seeds", "1..3", "--out", out, "--resume");
        assertThat(changed.exitCode).isEqualTo(2);
        assertThat(changed.err)
                .isEqualTo("lockstep: --resume requires the same sweep as in " + out
                        + ", but the parameter options.breakAfter changed from [\"0\",\"100\"] to [\"0\",\"99\"]\n");
    }

    @Test
    void aMergedSweepIsHeldToTheThresholdsOfItsShards() {
        String first = folder.resolve("1").toString();
        String second = folder.resolve("2").toString();
        sweep("--seeds", "1..2", "--shard", "1/2", "--out", first, "--threshold", "latency.p99<1ns");
        sweep("--seeds", "1..2", "--shard", "2/2", "--out", second, "--threshold", "latency.p99<1ns");

        Output merged =
                execute("merge", first, second, "--out", folder.resolve("all").toString());
        Output relaxed = execute(
                "merge", first, second, "--out", folder.resolve("relaxed").toString(), "--threshold", "latency.p99<1s");

        assertThat(merged.exitCode).isEqualTo(1);
        assertThat(merged.out).contains("latency.p99<1ns");
        assertThat(relaxed.exitCode).isZero();
    }

    @Test
    void shardsAreMergedToWhatOneSweepTells() {
        Path first = folder.resolve("1");
        Path second = folder.resolve("2");
        assertThat(sweep("--seeds", "1..5", "--shard", "1/2", "--out", first.toString()).out)
                .contains("seeds 1..5; shard 1/2 has 3 of 5 runs\n");
        Output alone = execute(
                "merge", first.toString(), "--out", folder.resolve("all").toString());
        assertThat(alone.exitCode).isEqualTo(2);
        assertThat(alone.err).isEqualTo("lockstep: shard 2/2 is missing\n");
        sweep("--seeds", "1..5", "--shard", "2/2", "--out", second.toString());
        Output merged = execute(
                "merge",
                second.toString(),
                first.toString(),
                "--out",
                folder.resolve("all").toString());
        assertThat(merged.exitCode).isZero();
        String fingerprint = sweep("--seeds", "1..5")
                .out
                .lines()
                .filter(line -> line.startsWith("fingerprint"))
                .findFirst()
                .orElseThrow();
        assertThat(merged.out).contains("5 of 5 runs", fingerprint);
    }

    @Test
    void aScenarioThatIsNotThereDoesNotHideOtherMistakes() {
        Output output = execute("sweep", "nonsense", "--set", "nodes=", "--seeds", "x");
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err.lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("because of 3 errors"),
                        line -> assertThat(line).startsWith("  file not found: scenario=nonsense must be a YAML file"),
                        line -> assertThat(line).startsWith("  --set nodes= must not have an empty value"),
                        line -> assertThat(line).startsWith("  --seeds x must be a count"));
    }

    @Test
    void theFolderOfAnotherSweepIsRefused() throws IOException {
        assertThat(sweep("--seeds", "1", "--out", folder.toString()).exitCode).isZero();
        byte[] before = Files.readAllBytes(folder.resolve("runs.csv"));
        Output output = sweep("--seed", "2", "--out", folder.toString());
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err).contains("must not contain another sweep, but has sweep.json");
        assertThat(folder.resolve("runs.csv")).hasBinaryContent(before);
    }

    @Tag("ci")
    @Test
    void aLargeSweepSaysSoBeforeItsCellsAreChecked() {
        Output output = sweep("--set", "options.breakAfter=1..301 step 1", "--measure", "none-such");
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).isEqualTo("preparing   301 x 10 runs (cells x seeds)\n");
    }

    private static Output sweep(String... args) {
        return execute(
                Stream.concat(Stream.of("sweep", "echo-test"), Stream.of(args)).toArray(String[]::new));
    }

    private static Output execute(String... args) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Verbose.execute(
                args,
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String out, String err) {}
}
