package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import dev.lockstep.cli.AllCommands;
import dev.lockstep.cli.Verbose;
import dev.lockstep.experiment.DataTable;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.experiment.ExperimentResult;
import dev.lockstep.experiment.Query;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.network.LinkModel;
import dev.lockstep.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.OptionSpec;

/** No output replaces an input. In a command, {@code ~} stands for the temporary directory. */
@Tag("ci")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
class ReplacedFilesTest {
    private static final String TRACE = "at_s,kind,key\n0,put,a\n0.5,get,a\n";
    private static final String SCENARIO = "{protocol: raft, nodes: 3, duration: 3s, workload: {trace: {csv: t.csv}}}";
    private static final Set<String> INPUT_OPTIONS = Set.of(
            "--all", "--history", "--jdk", "--measurements", "--storage", "--stored", "--suite", "--targets", "--with");

    /** A command whose output is another name of an input. */
    record Clash(String command, String output, String input) {}

    @TempDir
    private Path directory;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @BeforeEach
    void writeInputs() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        Files.writeString(directory.resolve("t.csv"), TRACE);
    }

    static Stream<Clash> clashes() {
        return Stream.of(
                new Clash("run ~s.yaml --export requests=~o.csv", "o.csv", "t.csv"),
                new Clash("run ~s.yaml --report ~o.html", "o.html", "s.yaml"),
                new Clash("run ~s.yaml --plot ~o.svg:y=p99", "o.svg", "s.yaml"),
                new Clash("sweep ~s.yaml --report ~o.csv", "o.csv", "t.csv"),
                new Clash("run ~s.yaml --picture ~o.json", "o.json", "t.csv"),
                new Clash("run ~s.yaml --out ~d", "d/run.json", "s.yaml"),
                new Clash("run ~s.yaml --shrink --out ~d", "d/x-seed-1-shrunk.yaml", "s.yaml"),
                new Clash(
                        "sweep ~s.yaml --set workload.trace.csv=~t.csv,~u.csv --export requests=~o.csv",
                        "o.csv",
                        "u.csv"),
                new Clash("sweep ~s.yaml --out ~d --resume --report ~o.md", "o.md", "d/runs.jsonl"),
                new Clash("compare ~s.yaml --arm nodes=5 --report ~o.md", "o.md", "t.csv"),
                new Clash("saturate ~s.yaml --report ~o.md", "o.md", "s.yaml"),
                new Clash("real ~s.yaml --flame-graph ~o.html", "o.html", "s.yaml"),
                new Clash("real ~s.yaml --out ~d", "d/resources.csv", "t.csv"),
                new Clash("real ~s.yaml --storage ~d --report ~o.md", "o.md", "d/node-0.log"),
                new Clash("calibrate ~s.yaml --measurements ~m.txt --name ~o.yaml", "o.yaml", "s.yaml"),
                new Clash("bench --suite ~suite.yaml --csv ~o.csv", "o.csv", "suite.yaml"),
                new Clash("baseline save ~o.json --suite ~suite.yaml", "o.json", "suite.yaml"),
                new Clash("baseline compare ~b.json --report ~o.md", "o.md", "b.json"),
                new Clash("merge ~d --out ~all --report ~o.md", "o.md", "d/sweep.json"),
                new Clash("replay ~c.json --picture ~o.json", "o.json", "c.json"),
                new Clash("history export --history ~h.duckdb --format csv --out ~o.csv", "o.csv", "h.duckdb"));
    }

    @ParameterizedTest
    @MethodSource("clashes")
    void aCommandRejectsAnOutputThatLinksToAnInput(Clash clash) throws IOException {
        Files.createDirectory(directory.resolve("d"));
        Path input = directory.resolve(clash.input);
        String content = Files.readString(Files.exists(input) ? input : Files.writeString(input, TRACE + "1,get,b\n"));
        Path output = directory.resolve(clash.output);

        Files.createSymbolicLink(output, input);
        assertRejected(clash.command);
        Files.delete(output);
        Files.createLink(output, input);
        assertRejected(clash.command);

        assertThat(input).hasContent(content);
    }

    @Test
    void everyOptionThatNamesAFileIsAnInputOrATestedOutput() {
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        List<String> options = HelpTopics.commands(AllCommands.parser(new Terminal(stream, stream)))
                .flatMap(command -> command.getCommandSpec().options().stream())
                .filter(option -> option.paramLabel().matches(".*(FILE|DIR)(\\[.*)?") || option.type() == Path.class)
                .map(OptionSpec::longestName)
                .filter(name -> !INPUT_OPTIONS.contains(name))
                .toList();

        assertThat(options).hasSameElementsAs(ReplacedFiles.OUTPUT_OPTIONS);
        assertThat(options).allMatch(name -> clashes().anyMatch(clash -> clash.command.contains(name + " ")));
    }

    record Idle() implements LinkModel {}

    @Test
    void anAddedClassIsAnInput() throws IOException {
        String name = Idle.class.getName().replace('.', '/') + ".class";
        Path copy = directory.resolve("classes").resolve(name);
        MoreFiles.createParentDirectories(copy);
        Files.write(copy, Resources.toByteArray(Resources.getResource(name)));
        Files.createSymbolicLink(directory.resolve("o.md"), copy);

        assertRejected("run ~s.yaml --with ~classes --report ~o.md");
    }

    @Test
    void aRunDatabaseThatDoesNotExistYetIsAnInputToo() {
        assertRejected("history export --history ~h.duckdb --format csv --out ~./h.duckdb");
    }

    @Test
    void anEarlierOutputAndACopyOfAnInputAreReplaced() throws IOException {
        Path copy = Files.writeString(directory.resolve("o.csv"), TRACE);
        String command = "run ~s.yaml --out ~. --export requests=~o.csv";

        assertThat(List.of(execute(command), execute(command))).as(this::text).containsOnly(ExitCode.HELD);
        assertThat(copy).content().startsWith("seed,");
    }

    @Test
    void theJavaApiRejectsAnOutputThatIsAnInput() throws IOException {
        Path file = directory.resolve("s.yaml");
        Path trace = directory.resolve("t.csv");
        Path page = Files.createSymbolicLink(directory.resolve("o.md"), file);
        Scenario scenario = Scenario.fromFile(file).toBuilder().nodes(5).build();
        Experiment experiment = Experiment.of(scenario).seeds(1, 1);
        ExperimentResult result = experiment.run();
        DataTable table = Query.of(scenario, 1).table(Metrics.OFFERED);

        List<ThrowingCallable> writers = List.of(
                () -> Query.of(scenario, 1).export(Request.class, trace),
                () -> result.query().export(Request.class, trace),
                () -> table.save(trace),
                () -> table.save(page),
                () -> result.report(page),
                () -> experiment.saveBaseline(file));

        writers.forEach(writer -> assertThatThrownBy(writer).hasMessageContaining("must not replace"));
        assertThat(file).hasContent(SCENARIO);
        assertThat(trace).hasContent(TRACE);
    }

    @Test
    void theJavaApiReplacesTheTableOfAnotherScenario() {
        Scenario other = Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 3s}");
        assertThat(Scenario.fromFile(directory.resolve("s.yaml"))).isNotEqualTo(other);

        Query.of(other, 1).export(Request.class, directory.resolve("t.csv"));

        assertThat(directory.resolve("t.csv")).content().startsWith("seed,");
    }

    private void assertRejected(String command) {
        assertThat(execute(command)).as(this::text).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(text()).contains("must not replace").doesNotContain("fingerprint");
    }

    private int execute(String command) {
        printed.reset();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        String[] words = Stream.of(command.split(" ", -1))
                .map(word -> word.replace("~", directory + File.separator))
                .toArray(String[]::new);
        return Verbose.execute(words, stream, stream);
    }

    private String text() {
        return printed.toString(StandardCharsets.UTF_8);
    }
}
