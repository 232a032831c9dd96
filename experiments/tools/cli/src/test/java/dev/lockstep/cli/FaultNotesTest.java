package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every command reports a fault that hit nothing: at the terminal, in JSON and on its page. */
class FaultNotesTest {

    private static final String SCENARIO = """
            protocol: raft
            nodes: 3
            clients: 1
            options: {initialState: {term: 1, leader: 0}}
            costs: {receiveMessage: 1ms}
            workload: {openLoop: {rate: 100, start: 0s}}
            faults: [{partition: {at: 0s, groups: [[0, 1]]}}]
            duration: 1s
            """;

    @TempDir
    private Path directory;

    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run FILE | :",
                "run FILE --set clients=0 --set options.initialState=null --duration 3s | :",
                "real FILE --duration 200ms --warm-up 0s --set checks.undecided=REPORT | :",
                "run FILE --trials 3 | in 3 of 3 runs:",
                "sweep FILE --set nodes=3,5 --seeds 1..2 | in 2 of 2 runs of nodes=3, 2 of 2 runs of nodes=5",
                "compare FILE --arm nodes=5 --seeds 1..2 | in 2 of 2 runs of",
                "saturate FILE --seeds 1..2 --precision 50% --most 400 | runs:"
            })
    void aCommandReportsIt(String command, String runs) throws IOException {
        Path page = directory.resolve("report.html");

        assertThat(output(command).lines().filter(line -> line.contains("partition [0, 1]")))
                .singleElement()
                .asString()
                .startsWith("note: ")
                .contains("had no effect", runs, "it cuts no link");
        assertThat(output(command + " --json --report PAGE")).contains("\"reason\":\"it cuts no link");
        assertThat(Files.readString(page)).contains("had no effect").containsOnlyOnce("partition [0, 1]");
    }

    @Test
    void generatedFaultsAreOnlyCounted() throws IOException {
        String output = output(
                "run FILE --duration 10s --trials 3 --set faults=[] --set randomFaults.from=0s --set randomFaults.healAt=900ms");

        assertThat(output.lines().filter(line -> line.contains("no effect")))
                .singleElement()
                .asString()
                .matches("note: \\d+ randomly generated faults had no effect, in 3 runs");
    }

    @ParameterizedTest
    @CsvSource({"run FILE --seeds 1..2", "run FILE --seeds 1..2 --summary"})
    void theVerdictOfTrialsPrecedesTheNote(String command) throws IOException {
        assertThat(output(command).lines().dropWhile(line -> !line.contains("all checks held")))
                .anyMatch(line -> line.contains("had no effect"));
    }

    @Tag("ci")
    @Test
    void storedSweepsRememberIt() throws IOException {
        output("sweep FILE --seeds 1..2 --out BEFORE");
        output("sweep FILE --seeds 1..2 --set faults=[] --out AFTER");

        assertThat(output("sweep FILE --seeds 1..2 --out BEFORE --resume")).contains("had no effect in 2 of 2 runs");
        assertThat(output("compare --stored BEFORE AFTER"))
                .contains("had no effect in 2 of 2 runs of " + directory.resolve("before") + ": it cuts no link");
    }

    private String output(String command) throws IOException {
        Map<String, Path> files = Map.of(
                "FILE",
                Files.writeString(directory.resolve("s.yaml"), SCENARIO),
                "BEFORE",
                directory.resolve("before"),
                "AFTER",
                directory.resolve("after"),
                "PAGE",
                directory.resolve("report.html"));
        String[] args = Stream.of(command.split(" "))
                .map(word -> files.containsKey(word) ? files.get(word).toString() : word)
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(args, out, out);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(text).isZero();
        return text;
    }
}
