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
import tools.jackson.databind.JsonNode;

class CompareCommandTest {

    private static final Golden GOLDEN = Golden.of(CompareCommandTest.class);

    private static final String SLOWER = "network.topology.mesh.delay=40ms,options.breakAfter=0";

    @TempDir
    private Path folder;

    @Test
    void moreRunsThanASweepMayHaveAreRejectedInEveryCommand() {
        for (String words : List.of(
                "compare raft pbft --seeds 1..3000000",
                "saturate raft-across-regions --seeds 1..6000000",
                "run echo-test --trials 20000000")) {
            Output output = run(words.split(" "));
            assertThat(output.exitCode).as(words).isEqualTo(2);
            assertThat(output.err).contains("at most 10000000");
        }
    }

    @Test
    void aSignificantDifferenceIsARowAndASentence() {
        Output output = compare("--arm", SLOWER, "--seeds", "1..4", "--measure", "latencyP50Millis");
        assertThat(output.err).isEmpty();
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .containsPattern(SLOWER + " is [\\d,.]+ % higher")
                .endsWith("all checks held in all runs\n");
        GOLDEN.verify("a significant difference", CapturedOutput.stable(output.out, folder));
    }

    @Tag("ci")
    @Test
    void aSavingIsShownNextToTheReachThatItCosts() throws IOException {
        String file = Files.writeString(
                        folder.resolve("rumor.yaml"),
                        "{protocol: rumor, nodes: 50, options: {k: 4}, workload: {openLoop: {rate: 2, stop: 5s}}, duration: 30s}")
                .toString();

        for (Output output : List.of(
                run("compare", file, "--arm=options.k=1", "--measure=messages", "--summary"),
                run(
                        "sweep",
                        file,
                        "--set=options.k=4,1",
                        "--control=options.k=4",
                        "--measure=messages",
                        "--summary"))) {
            assertThat(output.out)
                    .containsPattern("messages sent +delivery ratio")
                    .containsPattern("\\(-\\d+ %\\).*\\(-\\d+ %\\)");
        }
    }

    @Test
    void whereNothingDiffersItSaysSo() {
        assertThat(compare("--arm", "eventLimit=999999", "--seeds", "1..3").out)
                .contains("No difference of 1 % or more is significant");
    }

    @Test
    void aFigureThatOnlyOneOfThemHasCannotBeCompared() throws IOException {
        Path file = Files.writeString(
                folder.resolve("raft.yaml"), "{name: raft, protocol: raft, nodes: 3, clients: 2, duration: 2s}");

        Output output = compare(file.toString(), "--seeds", "1..2", "--measure", "elections");

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err)
                .startsWith("lockstep: --measure elections must be a metric of echo-test and of at least one"
                        + " other arm, but only raft has it; every protocol has operationsPerSecond, ");
    }

    @Test
    void otherScenariosCanBeFilesAndRunsCanBeKept() throws IOException {
        Path file = Files.writeString(
                folder.resolve("five.yaml"), "{name: five, protocol: echo, nodes: 5, clients: 2, duration: 2s}");
        Path kept = folder.resolve("kept");
        Output output = compare(file.toString(), "--seeds", "1..2", "--json", "--out", kept.toString());
        assertThat(output.exitCode).isZero();
        assertThat(output.out.lines()).hasSize(1);
        JsonNode report = LockstepMapper.json().readTree(output.out);
        assertThat(report.at("/arms/0").stringValue(null)).isEqualTo("echo-test");
        assertThat(report.get("differences").get(0).get("arm").stringValue(null))
                .isEqualTo("five");
        assertThat(report.get("runs").intValue(0)).isEqualTo(4);
        List<String> rows = Files.readAllLines(kept.resolve("runs.csv"));
        assertThat(rows).hasSize(5);
        assertThat(rows.get(3)).startsWith("1,five,1,");
    }

    @Test
    void aGridHasARowForEachCellAndFindingsOverAllOfThem() {
        Output output = compare(
                "--arm",
                SLOWER,
                "--set",
                "nodes=3,5",
                "--set",
                "eventLimit=999999",
                "--variant",
                "few:",
                "--variant",
                "many:clients=6",
                "--seeds",
                "1..3",
                "--measure",
                "latencyP50Millis");
        assertThat(output.err).isEmpty();
        assertThat(output.out)
                .contains("3 or 5 nodes", "24 of 24 runs")
                .containsPattern("nodes +variant +arm +p50")
                .containsPattern("latencyP50Millis +5  many +network")
                .containsPattern("p50 latency \\(ms\\) of " + SLOWER
                        + " is [\\d.]+( to [\\d.]+)? times that of echo-test in all 4 cells\\.");
    }

    @Test
    void keptSweepsAreComparedWithoutRunningThem() {
        String first = folder.resolve("first").toString();
        String other = folder.resolve("other").toString();
        run("sweep", "echo-test", "--seeds", "1..3", "--out", first);
        run("sweep", "echo-test", "--seeds", "1..3", "--set", "network.topology.mesh.delay=40ms", "--out", other);
        Output output = run("compare", "--stored", first, other, "--measure", "latencyP50Millis");
        assertThat(output.err).isEmpty();
        assertThat(output.exitCode).isZero();
        assertThat(output.out)
                .startsWith(first + " | " + other + ": 3 pairs of stored runs\n")
                .contains("p50 latency (ms) of " + other + " is ")
                .contains("the sweeps differ in network.topology.mesh.delay: not set and 40ms\n");
        Output json = run("compare", "--stored", first, other, "--json");
        assertThat(LockstepMapper.json().readTree(json.out).get("pairs").intValue(0))
                .isEqualTo(3);
        assertThat(run("compare", "--stored", first, other, "--set", "nodes=3").err)
                .contains("must not be combined with SCENARIO, --arm, --set, --duration, --variant, --constraint");
        assertThat(run("compare", "--stored", first).err).contains("--stored");
    }

    @Test
    void everythingThatIsWrongWithAGridIsToldAtOnce() {
        Output output = compare("--arm", "options.breakAfter=-1", "--set", "nodes=3,none", "--seeds", "1..2");
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err)
                .startsWith("lockstep: nothing was run because of ")
                .contains("  arm echo-test: ")
                .contains("nodes=none")
                .contains("  arm options.breakAfter=-1: ");
    }

    @Test
    void aFailedCheckIsToldAndLeavesACapsule() {
        Output output = compare(
                "--arm",
                "options.breakAfter=50",
                "--seeds",
                "1..2",
                "--out",
                folder.resolve("failed").toString());
        assertThat(output.exitCode).isEqualTo(1);
        assertThat(output.out)
                .contains("violation of answer-limit")
                .contains("A CHECK FAILED in 2 of 4 runs")
                .containsPattern("replay +.*replay .*capsule-echo-test-cell-1-seed-1.json");
    }

    @Test
    void mistakesAreToldInOneLine() {
        assertMistake("must be compared with something");
        assertMistake("--seeds 7..7 must be at least two", "--arm", "nodes=5", "--seed", "7");
        assertMistake("arm=nodes=5 must appear only once", "--arm", "nodes=5", "--arm", "nodes=5");
        assertMistake("--measure speed is unknown", "--arm", "nodes=5", "--measure", "speed");
        assertMistake("nodes=none", "--arm", "nodes=none");
        assertMistake("--arm faults=[", "--arm", "faults=[");
        assertMistake("--arm nodes must have the form path=value,path=value", "--arm", "nodes");
        assertMistake("--arm nodes=5 must not set nodes", "--arm", "nodes=5", "--set", "nodes=3,7");
        assertMistake(
                "--set nodes must appear only once", "--arm", "clients=5", "--set", "nodes=3,7", "--set", "nodes=5,9");
        assertMistake(
                "--variant nodes=5 must have the form NAME:path=value", "--arm", "nodes=7", "--variant", "nodes=5");
    }

    private static void assertMistake(String message, String... args) {
        Output output = compare(args);
        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.out).isEmpty();
        assertThat(output.err.lines()).hasSize(1);
        assertThat(output.err).contains(message);
    }

    @Tag("ci")
    @Test
    void theTableOfAPageIsFollowedByChartsThatHaveLabelsAndTicksAtTheSweptValues() throws IOException {
        Path page = folder.resolve("page.html");
        for (String command : List.of("compare echo-test --arm " + SLOWER, "sweep echo-test")) {
            String options = " --set workload.openLoop.rate=30,70 --seeds 1..2 --measure throughput --report";
            Output output = run(Stream.concat(Stream.of((command + options).split(" ")), Stream.of(page.toString()))
                    .toArray(String[]::new));
            assertThat(output.out).contains("throughput (op/s)");
            String html = Files.readString(page);
            assertThat(html.substring(html.indexOf("</table>"), html.indexOf("<details>\n<summary>Data")))
                    .contains("<figcaption>throughput (op/s) by offered load</figcaption>");
            assertThat(html).containsPattern("\"categories\":\\[\"30.0\",\"70.0\"]");
        }
    }

    private static Output compare(String... args) {
        return run(Stream.concat(Stream.of("compare", "echo-test"), Stream.of(args))
                .toArray(String[]::new));
    }

    private static Output run(String... args) {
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
