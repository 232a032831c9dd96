package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.cli.shared.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckCommandTest {

    /** Reads are answered by any server from what it has, and one server is cut off from the clients' replies. */
    private static final String STALE = """
        name: stale
        protocol: raft
        nodes: 3
        clients: 4
        options:
          initialState: {term: 1, leader: 0}
          reads: {mode: LOCAL_STALE}
        workload:
          openLoop: {rate: 30, operations: {keys: {count: 1}, readShare: 0.3, writes: {append: 1}}}
        faults:
          - oneWay: {at: 1s, lasts: 3s, from: [0], to: [3, 4, 5, 6]}
          - isolate: {node: 2, at: 6s, lasts: 1s}
        checks: {linearizability: true}
        duration: 10s
        """;

    @TempDir
    private Path folder;

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void bothHistoriesOfARunHaveTheVerdictOfTheRun(int records) throws IOException {
        String scenario = Files.writeString(folder.resolve("stale.yaml"), STALE).toString();
        for (String mode : new String[] {"LOCAL_STALE", "READ_INDEX"}) {
            int expected = mode.equals("LOCAL_STALE") ? ExitCode.FAILED : ExitCode.HELD;
            Output run = execute(
                    "run",
                    scenario,
                    "--set",
                    "options.reads.mode=" + mode,
                    "--set",
                    "preload.records=" + records,
                    "--history",
                    "none",
                    "--out",
                    folder + "/out");
            assertThat(run.exitCode).as(run.text).isEqualTo(expected);
            for (String name : new String[] {"history.jsonl", "history.edn"}) {
                Output check = execute("check", folder + "/out/" + name, "--model", "key-value");
                assertThat(check.exitCode).as(check.text).isEqualTo(expected);
                assertThat(check.text)
                        .contains(expected == ExitCode.HELD ? "\nlinearizable" : "NOT LINEARIZABLE: no order of");
            }
        }
    }

    @Test
    void aSearchThatReachesItsLimitIsUndecided() throws IOException {
        StringBuilder lines = new StringBuilder();
        for (String type : new String[] {"invoke", "ok"}) {
            for (int process = 0; process < 40; process++) {
                lines.append("{:process %d, :type :%s, :f :cas, :value [%d %d]}%n"
                        .formatted(process, type, process % 20, (process * 7 + 1) % 20));
            }
        }
        lines.insert(0, "{:process 99, :type :invoke, :f :write, :value 0}\n");
        String file = Files.writeString(folder.resolve("hard.edn"), lines).toString();
        Output check = execute("check", file, "--limit", "10");
        assertThat(check.text).contains("UNDECIDED: no violation was found, but linearizability was not established");
        assertThat(check.exitCode).isEqualTo(ExitCode.UNDECIDED);
        assertThat(execute("check", file, "--limit", "10", "--strict").exitCode).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void aHistoryWithoutASuccessfulOperationDoesNotPass() throws IOException {
        Path file = Files.writeString(folder.resolve("h.edn"), """
            {:process 0, :type :invoke, :f :write, :value 3}
            {:process 0, :type :info, :f :write, :value 3, :error :timeout}
            """);
        Output check = execute("check", file.toString());
        assertThat(check.text).contains("no operation succeeded", "UNDECIDED");
        assertThat(check.exitCode).isEqualTo(ExitCode.FAILED);
    }

    @Test
    void badInputIsSaidInOneLineWithFileAndLine() throws IOException {
        Path file = Files.writeString(folder.resolve("h.edn"), "{:process 1, :type :ok, :f :read, :value 1}\n");
        Output check = execute("check", file.toString());
        assertThat(check.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(check.text.lines()).singleElement().asString().contains(file + ": line 1: process=1 must have");
        assertThat(execute("check", folder.resolve("none").toString()).exitCode).isEqualTo(ExitCode.BAD_INPUT);
    }

    private static Output execute(String... args) {
        ByteArrayOutputStream bytes = new CapturedOutput();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Lockstep.execute(args, stream, stream);
        return new Output(exitCode, bytes.toString(StandardCharsets.UTF_8));
    }

    private record Output(int exitCode, String text) {}
}
