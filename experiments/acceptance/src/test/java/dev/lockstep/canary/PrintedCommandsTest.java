package dev.lockstep.canary;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.manual.ManualCommand;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.store.CommandForm;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Executes the commands that summaries and pages print to repeat a run. The run database has the fingerprints to compare. */
@Tag("slow")
@Tag("canary")
class PrintedCommandsTest {

    private static final String SCENARIO = """
            name: printed
            protocol: raft
            nodes: 3
            duration: 5s
            workload: {openLoop: {rate: 20}}
            """;

    /** Every run crosses it, and the worst has the most messages. */
    private static final String CROSSED = " --threshold messages<1";

    @TempDir
    private Path directory;

    private int sessions;

    @BeforeEach
    void writeInputs() throws IOException {
        System.setProperty(CommandForm.PROPERTY, "lockstep");
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        Files.writeString(directory.resolve("trace.csv"), "at_s,kind,key\n0.1,put,a\n0.5,get,a\n");
        Files.writeString(
                directory.resolve("trace.yaml"),
                SCENARIO.replace("openLoop: {rate: 20}", "trace: {csv: trace.csv, start: 3s}"));
        Files.writeString(
                directory.resolve("study.yaml"), "parameters: {nodes: [3, 5]}\nscenario:\n" + SCENARIO.indent(2));
        Files.writeString(
                directory.resolve("suite.yaml"),
                "cases:\n- {name: one, category: network, target: [], acceptable: [], critical: [], scenario: "
                        + LockstepMapper.yaml().readTree(SCENARIO) + "}");
    }

    @AfterEach
    void cleanUp() throws IOException {
        System.clearProperty(CommandForm.PROPERTY);
        try (DirectoryStream<Path> saved = Files.newDirectoryStream(Path.of(""), "{crossed,capsule}-printed-*")) {
            for (Path file : saved) {
                Files.delete(file);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run DIR/s.yaml --set nodes=5 --set network.loss=0.01 --seeds 3..5",
                "run DIR/s.yaml --seed 9",
                "run raft-election --set experiment.stableHeartbeats=2 --trials 3",
                "sweep DIR/s.yaml --set nodes=3,5 --set network.loss=0.01 --seeds 1..2",
                "sweep DIR/trace.yaml --set workload.trace.speed=1,2 --seeds 1 --out DIR/out",
                "sweep DIR/study.yaml --seeds 1..2",
                "sweep raft-election --set nodes=3,5 --seeds 1 --out DIR/out",
                "sweep raft-election --set experiment.stableHeartbeats=2,3 --set nodes=3 --seeds 4..5",
                "tune DIR/s.yaml --minimize messages --over nodes=3,5 --seeds 1..2"
            })
    void theCommandAfterACrossedThresholdRepeatsTheWorstRun(String command) {
        Session first = execute(command + CROSSED);

        Session again = execute(first.printed("(?m)^repeat +lockstep (.*)"));

        assertThat(first.exitCode()).as(first.text()).isOne();
        assertThat(again.fingerprints()).as(again.text()).hasSize(1).isSubsetOf(first.fingerprints());
        String worst = first.printed("(?:at worst|CROSSED:) ([\\d,]*\\d)");
        assertThat(again.exitCode()).isOne();
        assertThat(again.text()).containsPattern("CROSSED.* " + worst + "\\b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run DIR/s.yaml --set nodes=5 --seed 3",
                "sweep DIR/s.yaml --set nodes=3,5 --seeds 1 --out DIR/out",
                "compare DIR/s.yaml --arm nodes=5 --seeds 1..2 --out DIR/out"
            })
    void theCommandAfterAFailedCheckReplaysItsRun(String command) {
        Session first = execute(command + " --set eventLimit=300");

        Session again = execute(first.printed("(?m)^replay +lockstep (.*)"));

        assertThat(again.exitCode()).as(again.text()).isOne();
        assertThat(again.printed("fingerprint (\\w{16})")).isIn(first.fingerprints());
        assertThat(again.text()).contains("\nreproduced: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run DIR/s.yaml --set nodes=5 --seed 3 --out DIR/out",
                "sweep DIR/s.yaml --set nodes=3,5 --seeds 1..2 --out DIR/out",
                "sweep DIR/s.yaml --set nodes=3,5 --seeds 1..2 --shard 1/2 --out=DIR/out",
                "compare DIR/s.yaml --arm nodes=5 --seeds 1..2 --out DIR/out",
                "saturate DIR/s.yaml --seeds 1 --most 100 --precision 50%",
                "diagnose DIR/s.yaml --seeds 1..2",
                "tune DIR/s.yaml --minimize messages --over nodes=3,5 --seeds 1..2",
                "bench --suite DIR/suite.yaml --seeds 1..2"
            })
    void theCommandOnAPageRepeatsAllItsRuns(String command) throws IOException {
        Session first = execute(command + " --report DIR/page.md");
        String page = Files.readString(directory.resolve("page.md"));

        Session again = execute(find(page, "Run it again\\s+```sh\\s+lockstep (.*)"));

        assertThat(again.exitCode()).as(again.text()).isEqualTo(first.exitCode());
        assertThat(again.fingerprints()).isNotEmpty().containsExactlyInAnyOrderElementsOf(first.fingerprints());
        assertThat(directory.resolve("page.md")).hasContent(page);
    }

    @Test
    void theCommandAfterAnAbortedSweepThrowsTheSameException() throws IOException {
        Files.writeString(
                directory.resolve("study.yaml"),
                "parameters: {options.throwAfter: [0, -1]}\nscenario: {protocol: echo, duration: 2s}");
        Session first = execute("sweep DIR/study.yaml --seed 4 --out DIR/out");

        Session again = execute(first.printed("to reproduce this run: lockstep (.*)"));

        assertThat(again.exitCode()).as(again.text()).isEqualTo(3);
        assertThat(again.text()).contains("planted defect");
    }

    @Test
    void theCommandOfAStudyInJavaRepeatsTheWorstRun() {
        Scenario scenario = Scenario.fromYaml(SCENARIO);
        ExperimentResult result = Experiment.of(scenario)
                .vary("nodes", 3, 5)
                .seeds(7, 7)
                .threshold("messages<1")
                .run();

        Session again = execute(find(result.toString(), "(?m)^repeat +lockstep (.*)"));

        assertThat(again.fingerprints())
                .containsExactly(
                        Runner.run(scenario.toBuilder().nodes(5).build(), 7).fingerprint());
    }

    private record Session(int exitCode, String text, List<String> fingerprints) {
        String printed(String pattern) {
            return find(text, pattern);
        }
    }

    private static String find(String text, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in%n%s", pattern, text).isTrue();
        return matcher.group(1);
    }

    /** Executes a command line with a new run database, unless it is one that records nothing. */
    private Session execute(String command) {
        List<String> words = new ArrayList<>(ManualCommand.words(command.replaceAll(" --history=\\S+", "")));
        words.replaceAll(word -> word.replace("DIR/", directory + "/"));
        String history = "--history=" + directory.resolve(++sessions + ".duckdb");
        boolean isRecorded = !words.contains("replay");
        if (isRecorded) {
            words.add(history);
        }
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        int exitCode = execute(words, text);
        return new Session(exitCode, text.toString(UTF_8), isRecorded ? fingerprints(history) : List.of());
    }

    private static List<String> fingerprints(String history) {
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        if (execute(List.of("history", "sql", "select fingerprint from runs", "--json", history), json) != 0) {
            return List.of();
        }
        return LockstepMapper.json().readTree(json.toString(UTF_8)).findValues("fingerprint").stream()
                .map(JsonNode::asString)
                .toList();
    }

    private static int execute(List<String> words, ByteArrayOutputStream text) {
        PrintStream stream = new PrintStream(text, true, UTF_8);
        return Verbose.execute(words.toArray(String[]::new), stream, stream);
    }
}
