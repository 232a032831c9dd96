package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.BenchSuite;
import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Scenarios, suites and capsules name tables that lie beside them, while the working folder is another one. */
class TablesBesideTest {

    private static final String SCENARIO = "{protocol: raft, nodes: 3, clients: 2, duration: 3s,"
            + " network: {topology: {regions: {names: [berlin, madrid], csv: grid.csv}}},"
            + " workload: {trace: {csv: trace.csv}}}";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeFiles() throws IOException {
        write("s.yaml", SCENARIO);
        write("grid.csv", ";Berlin;Madrid\nBerlin;0;42,5\nMadrid;43;0\n");
        write("trace.csv", "at_s,kind,key\n0.1,put,a\n0.2,get,a\n9,get,a\n");
        write("other.csv", "at_s,kind,key\n0.1,put,a\n");
        write("late.csv", "at_s,kind,key\n2,put,a\n");
    }

    @Test
    void aRunReadsThemAndTellsWhatItMadeOfThem() {
        Output output = execute("run", folder + "/s.yaml", "--json");
        assertThat(output.err).isEmpty();
        JsonNode result = LockstepMapper.json().readTree(output.out);
        assertThat(result.at("/operations/invoked").intValue(0)).isEqualTo(2);
        assertThat(result.get("notes"))
                .extracting(JsonNode::stringValue)
                .containsExactly(
                        "the measurements have values without a unit: assuming round-trip times in milliseconds",
                        "the measurements have no round-trip time within berlin, madrid: assuming 1 ms",
                        "1 of 3 operations of the trace are not invoked: they come after the end, at 3s",
                        "the load is too short for a measurement window, so the metrics include the start-up; let it last until 4s");
        assertThat(execute("run", folder + "/s.yaml").out)
                .containsOnlyOnce("note: 1 of 3 operations of the trace are not invoked");
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void searchesAndRealThreadsTellWhatTheyMadeOfThemToo() {
        String note = "note: 1 of 3 operations of the trace are not invoked";
        assertThat(execute("real", folder + "/s.yaml", "--set", "duration=2s").out)
                .containsOnlyOnce(note);
        assertThat(execute("diagnose", folder + "/s.yaml", "--seeds", "1..2").out)
                .containsOnlyOnce(note);
        assertThat(execute(
                                "tune",
                                folder + "/s.yaml",
                                "--minimize",
                                "latency.p50",
                                "--seeds",
                                "1..2",
                                "--over",
                                "nodes=3,4",
                                "--json")
                        .err)
                .containsOnlyOnce(note);
        // a trace has no rate to search for
        assertThat(execute(
                                "saturate",
                                folder + "/s.yaml",
                                "--set",
                                "workload={openLoop: {rate: 100}}",
                                "--seeds",
                                "1",
                                "--most",
                                "100")
                        .out)
                .containsOnlyOnce("note: the measurements have no round-trip time within");
    }

    @Test
    void valuesOfSetAreFoundThereToo() {
        assertThat(execute("run", folder + "/s.yaml", "--set", "workload.trace.csv=other.csv").out)
                .contains("\n1 operation invoked");
        Output sweep = execute("sweep", folder + "/s.yaml", "--set", "workload.trace.csv=other.csv,trace.csv");
        assertThat(sweep.exitCode).isZero();
        assertThat(sweep.out).containsOnlyOnce("note: the measurements have no round-trip time within");
    }

    @Test
    void aTableThatIsMissingOrAllTooLateIsBadInput() {
        Output missing = execute("run", folder + "/s.yaml", "--set", "workload.trace.csv=none.csv");
        assertThat(missing.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(missing.err).contains("workload.trace.csv=none.csv must be a readable file", folder + " (next to");
        Output late = execute("run", folder + "/s.yaml", "--set", "workload.trace.csv=late.csv");
        assertThat(late.exitCode).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(late.err).contains("before the end of the run, duration=3s, but the first one is at 3s");
    }

    @Test
    void suitesAndCapsulesNameThemAsWell() throws IOException {
        write(
                "suite.yaml",
                "cases: [{name: a, category: b, scenario: " + SCENARIO
                        + ", target: [], acceptable: [], critical: []}]");
        BenchSuite suite = BenchSuite.read(folder + "/suite.yaml");
        assertThat(suite.arms()).isNotNull();

        execute("run", folder + "/s.yaml", "--set", "eventLimit=50", "--out", folder + "/out");
        Path capsule;
        try (var files = Files.find(
                folder, 3, (file, facts) -> file.getFileName().toString().startsWith("capsule-"))) {
            capsule = files.findFirst().orElseThrow();
        }
        ObjectNode tree = (ObjectNode) LockstepMapper.json().readTree(Files.readString(capsule));
        assertThat(tree.at("/scenario/workload/trace/csv").stringValue(null)).startsWith("at_s,kind,key\n0.1,put,a\n");
        ((ObjectNode) tree.at("/scenario/workload/trace")).put("csv", "trace.csv");
        write("edited.json", LockstepMapper.json().write(tree));
        assertThat(execute("replay", folder + "/edited.json").out).contains("reproduced: ");
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name), text);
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
