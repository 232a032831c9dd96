package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

@Tag("slow")
class RealGridTest {

    private static final String REPEATED = "faults=[{pause:{node: 0, at: 100ms, lasts: 10ms, every: 200ms}}]";

    @TempDir
    private Path directory;

    private Path file;

    private record Output(int exitCode, String out, String err) {}

    @BeforeEach
    void writeScenario() throws IOException {
        file = Files.writeString(
                directory.resolve("echo.yaml"),
                "{name: echo, protocol: echo, seed: 7, nodes: 3, clients: 1, duration: 400ms,"
                        + " workload: {openLoop: {rate: 200, start: 0s}}}");
    }

    @Test
    void everyCellAndSeedRunsWithTheMachineryAndIsSaved() {
        Path storage = directory.resolve("storage");
        Output output = real("--set nodes=1,2 --seeds 3..4 --pool 1 --transport tcp --no-sampling --json --storage "
                + storage + " --out " + directory.resolve("out"));

        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.err).contains("4 runs of echo on real threads will take 1");
        JsonNode json = LockstepMapper.json().readTree(output.out);
        assertThat(json.path("complete").asBoolean(false)).isTrue();
        assertThat(json.at("/cells/1/parameters/nodes").asString("")).isEqualTo("2");
        assertThat(json.findValues("real")).hasSize(4).allSatisfy(run -> {
            assertThat(run.path("threads").asString("")).contains("for all replicas", "TCP", storage.toString());
            assertThat(run.path("samples")).isEmpty();
            assertThat(run.path("measuredFromSeconds").asDouble(0)).isZero();
        });
        assertThat(directory.resolve("out/cell-1/seed-4/run.json")).content().contains("resourceMetrics");
        assertThat(storage).isEmptyDirectory();
    }

    @Test
    void anErrorKeepsTheFinishedRunsTheSummaryAndTheReport() throws IOException {
        Path out = Files.createDirectory(directory.resolve("out"));
        Files.writeString(out.resolve("cell-1"), "in the way");
        Path report = directory.resolve("report.md");

        Output output = real("--set nodes=1,2,3 --out " + out + " --report " + report);

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err).contains("cell-1", "cannot be written");
        assertThat(output.out).contains("stopped by an error: 2 of 3 runs");
        assertThat(report).content().contains("stopped by an error");
        assertThat(out.resolve("cell-0/seed-7/run.json")).content().contains("p99Millis", "\"virtual\"");
    }

    @Test
    void oneBrokenArmFailsTheGridWhichHasTheSeedOfTheFile() {
        Output output = real("--arm options.throwAfter=1");

        assertThat(output.exitCode).as(output.err).isEqualTo(1);
        assertThat(output.out).contains("A CHECK FAILED", "options.throwAfter=1, seed 7: ");
    }

    @Test
    void aThresholdThatOneCellCrossesFailsTheGrid() {
        Output output = real("--set workload.rate=2000,20 --threshold throughput>100 --measure messages");

        assertThat(output.exitCode).as(output.err).isEqualTo(1);
        assertThat(output.out).contains("THRESHOLD WAS CROSSED", "throughput>100");
    }

    @Test
    void theDurationAndTheReplacementOfCrashesApplyToEveryCell() {
        String faults = "faults=[{crash:{node: 0, at: 100ms}}, {pause:{node: 1, at: 350ms, lasts: 10ms}}]";
        Output output = real("--set nodes=3,4 --duration 300ms --crash-as-kill --out " + directory, "--set", faults);

        assertThat(output.err).containsOnlyOnce("omitted a fault").containsOnlyOnce("crashes run as kills");
        for (String cell : List.of("cell-0", "cell-1")) {
            Scenario saved = ScenarioTree.read(directory.resolve(cell).resolve("scenario.yaml"))
                    .bind();
            assertThat(saved.duration()).hasMillis(300);
            assertThat(saved.faults().faults()).singleElement().isInstanceOf(NodeFault.Kill.class);
        }
    }

    @Test
    void aLongerDurationContinuesRepeatedFaultsAndAShorterOneOmitsThem() {
        ScenarioTree tree = ScenarioTree.read(file).with(List.of(REPEATED));
        List<String> notes = new ArrayList<>();

        Scenario longer = RealTimes.lasting("1s", tree.bind(), notes::add);

        assertThat(longer).isEqualTo(tree.with(List.of("duration=1s")).bind());
        assertThat(longer.faults().faults()).hasSize(5);
        assertThat(notes).isEmpty();
        assertThat(RealTimes.lasting("200ms", tree.bind(), notes::add).faults().faults())
                .hasSize(1);
        assertThat(notes).hasSize(1);
    }

    @Test
    void aFaultMayLieInTheTimeThatTheDurationAdds() {
        Output output = real("--duration 600ms", "--set", "faults=[{pause:{node: 1, at: 450ms, lasts: 10ms}}]");

        assertThat(output.exitCode).as(output.err).isZero();
        assertThat(output.out).contains("600ms, seed 7");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "real FILE --set nodes=2,3 --seeds 4..5 --flame-graph DIR/a.html | --set nodes=2 --flame-graph DIR/a.html --warm-up 0s --seed 4",
                "real FILE --arm nodes=2 --export requests=DIR/a.csv | without --arm, use: ",
                "real FILE --seeds 1,2 --metrics-port 0 | --metrics-port requires a single run",
                "real FILE --set duration=1s,2s --duration 3s | without --duration, use: ",
                "real FILE --arm duration=1s --duration 3s | without --duration, use: ",
                "real FILE --set nodes=2,3 --parallel 2 | without --parallel, use: ",
                "real FILE --set nodes=3,0 | nodes=0",
                "real FILE --set nodes=2,3 --pool 0 | lockstep: --pool 0 must be at least 1",
                "real FILE --set nodes=2,3 --jvm-option=-Xmx1g | --jvm-option requires real processes",
                "real FILE --set nodes=2,3 --measure typo | --measure typo",
                "real FILE --set nodes=2,3 --threshold typo<1 | --threshold typo<1",
                "real raft-election --set experiment.trials=1,2 | experiment.trials",
            })
    void whatAGridCannotApplyIsRejectedBeforeAnyRun(String command, String message) {
        Output output = execute(words(command + " --warm-up 0s"));

        assertThat(output.exitCode).as(output.out).isEqualTo(2);
        assertThat(output.err).contains(message.replace("DIR", directory.toString()));
        assertThat(output.out).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run FILE --real | real FILE",
                "sweep FILE --set nodes=3,5 --real | real FILE --set nodes=3,5",
                "compare FILE echo-test --real | real FILE echo-test",
                "compare FILE --arm nodes=5 --real | real FILE --arm nodes=5",
                "compare raft --arm nodes=5 --real | real raft --arm nodes=5",
            })
    void anotherCommandWithRealNamesThisOne(String command, String advice) {
        Output output = execute(words(command));

        assertThat(output.exitCode).isEqualTo(2);
        assertThat(output.err.strip()).endsWith(advice.replace("FILE", file.toString()));
    }

    @Test
    void eachFurtherScenarioIsAnArm() {
        Output output = execute(
                words("real FILE echo-test --set workload.openLoop.start=0s --duration 300ms --warm-up 0s --json"));

        assertThat(LockstepMapper.json().readTree(output.out).findValuesAsString("arm"))
                .as(output.err)
                .contains("echo", "echo-test");
    }

    private Output real(String options, String... more) {
        return execute(Stream.concat(words("real FILE --warm-up 0s " + options), Stream.of(more)));
    }

    private Stream<String> words(String command) {
        return Stream.of(command.split(" "))
                .map(word -> word.equals("FILE") ? file.toString() : word.replace("DIR/", directory + "/"));
    }

    private static Output execute(Stream<String> arguments) {
        ByteArrayOutputStream out = new CapturedOutput();
        ByteArrayOutputStream err = new CapturedOutput();
        int exitCode = Lockstep.execute(
                arguments.toArray(String[]::new),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        return new Output(exitCode, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
