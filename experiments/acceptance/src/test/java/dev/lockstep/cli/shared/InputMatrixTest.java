package dev.lockstep.cli.shared;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Setting;
import dev.lockstep.experiment.Verb;
import dev.lockstep.manual.ManualCommand;
import dev.lockstep.store.CommandForm;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;

/**
 * Every measuring command against every input. A cell shows the input's effect, or is refused with a command that shows it. The run
 * database tells what ran.
 */
@Tag("slow")
class InputMatrixTest {

    private static final String SCENARIO =
            "{name: matrix, protocol: raft, nodes: 3, duration: 2s, workload: {rate: 20}, costs: {receiveMessage: 2ms}}";
    private static final String FILE = "DIR/s.yaml";
    private static final String NO_LIMIT = "no limit was identified";

    /** The options that only {@code sweep} has, whose own tests show their effects. */
    private static final EnumSet<Setting> OF_SWEEP = EnumSet.range(Setting.CONTROL, Setting.RESUME);

    @TempDir
    private Path directory;

    private int sessions;

    /** The arguments that give a setting, and what must then be observed. */
    private record Sample(String arguments, Consumer<Session> effect) {}

    private record Session(int exitCode, String text, Path directory, String history) {

        /** Returns the distinct values of a column over the runs. */
        List<String> ran(String column) {
            CapturedOutput json = new CapturedOutput();
            String query = "select distinct " + column + " as v from runs";
            assertThat(execute(List.of("history", "sql", query, "--json", history), json))
                    .as(text)
                    .isZero();
            return LockstepMapper.json().readTree(json.toString(UTF_8)).findValues("v").stream()
                    .map(JsonNode::asString)
                    .toList();
        }
    }

    private static Map<Setting, Sample> samples() {
        Map<Setting, Sample> samples = new EnumMap<>(Setting.class);
        samples.put(
                Setting.SCENARIO,
                new Sample("", s -> assertThat(s.ran("scenario")).contains("matrix")));
        samples.put(
                Setting.PROTOCOL,
                new Sample(
                        "--set duration=2s --set workload.rate=20",
                        s -> assertThat(s.ran("protocol")).containsExactly("pbft")));
        samples.put(
                Setting.REAL_THREADS,
                new Sample("--real", s -> assertThat(s.ran("clock")).contains("wall")));
        samples.put(
                Setting.ARM,
                new Sample("--arm nodes=7", s -> assertThat(s.ran("nodes")).contains("7")));
        samples.put(
                Setting.EXPORT,
                new Sample("--export timeline=DIR/timeline.csv --plot DIR/requests.svg:cdf=latency", s -> {
                    assertThat(s.directory.resolve("timeline.csv")).content().contains("fromSeconds");
                    assertThat(s.directory.resolve("requests.svg")).content().contains("fraction of requests");
                }));
        samples.put(
                Setting.LIST,
                new Sample("--set nodes=3,7", s -> assertThat(s.ran("nodes")).contains("3", "7")));
        samples.put(
                Setting.SET,
                new Sample(
                        "--set nodes=7",
                        s -> assertThat(s.ran("nodes")).contains("7").doesNotContain("3")));
        samples.put(
                Setting.SEEDS,
                new Sample(
                        "--seeds 41..42",
                        s -> assertThat(s.ran("seed")).contains("41", "42").doesNotContain("1")));
        samples.put(
                Setting.DURATION,
                new Sample(
                        "--duration 3s",
                        s -> assertThat(s.ran("round(simulated_seconds)::int"))
                                .contains("3")
                                .doesNotContain("2")));
        samples.put(
                Setting.MEASURE,
                new Sample(
                        "--measure latency.max",
                        s -> assertThat(s.text)
                                .containsPattern("max latency( |.*\\R.*)\\(ms\\)|latencyMaxMillis +\\d")));
        samples.put(
                Setting.THRESHOLD,
                new Sample(
                        "--threshold latency.p50<1us",
                        s -> assertThat(s.exitCode).isOne()));
        // Results do not depend on the number of workers, so only its validation can be observed.
        samples.put(
                Setting.PARALLEL,
                new Sample("--parallel 0", s -> assertThat(s.text).contains("--parallel 0 must be")));
        samples.put(
                Setting.OUT,
                new Sample(
                        "--out DIR/out",
                        s -> assertThat(s.directory.resolve("out")).isDirectoryContaining("glob:**.{csv,json}")));
        samples.put(
                Setting.REPORT,
                new Sample("--report DIR/report.md --report DIR/table.csv --report DIR/table.tex", s -> {
                    assertThat(s.directory.resolve("report.md")).content().contains("|");
                    assertThat(s.directory.resolve("table.csv")).content().containsPattern("\\n.*\\d\\.\\d");
                    assertThat(s.directory.resolve("table.tex")).content().contains("\\begin{tabular}");
                }));
        samples.put(Setting.PLOT, new Sample("--plot DIR/default.svg --plot DIR/named.svg:y=latency.max", s -> {
            assertThat(s.directory.resolve("default.svg")).content().contains("<svg", "<path");
            assertThat(s.directory.resolve("named.svg")).content().contains("max latency (ms)");
        }));
        return samples;
    }

    /** Returns a short command, without the options that the sample gives. */
    private static String command(Verb verb, Setting setting) {
        String scenario = setting == Setting.PROTOCOL ? "pbft" : FILE;
        String seeds = setting == Setting.SEEDS ? "" : " --seeds 1..2";
        return switch (verb) {
            case RUN -> "run " + scenario;
            case REAL -> "real " + scenario + " --warm-up 1ms --no-sampling --no-leak-check";
            case SWEEP -> "sweep " + scenario + seeds;
            case COMPARE -> "compare " + scenario + seeds + (setting == Setting.ARM ? "" : " --arm network.loss=0.01");
            case CAPACITY -> "saturate " + scenario + seeds + " --most 2000 --precision 50%";
            case TUNE -> "tune " + scenario + seeds + " --minimize messages --over shuffleTies=false,true --samples 0";
            case DIAGNOSE -> "diagnose " + scenario + seeds;
            case BASELINE -> "baseline save DIR/baseline.json " + scenario + seeds;
            case BENCH ->
                "bench --suite DIR/suite.yaml" + seeds
                        + (setting == Setting.SCENARIO || setting == Setting.PROTOCOL ? " " + scenario : "");
        };
    }

    private static Stream<Arguments> cells() {
        return Stream.of(Verb.values())
                .flatMap(verb -> samples().keySet().stream()
                        .filter(setting -> verb != Verb.REAL || setting != Setting.REAL_THREADS)
                        .map(setting -> Arguments.of(verb, setting)));
    }

    @BeforeEach
    void writeInputs() throws IOException {
        System.setProperty(CommandForm.PROPERTY, "lockstep");
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        String grades = "category: network, target: [], acceptable: [], critical: []";
        Files.writeString(
                directory.resolve("suite.yaml"),
                "cases:\n- {name: one, " + grades + ", scenario: " + SCENARIO + "}\n- {name: two, " + grades
                        + ", scenario: " + SCENARIO.replace("raft, nodes: 3", "pbft, nodes: 4") + "}");
    }

    @AfterEach
    void cleanUp() throws IOException {
        System.clearProperty(CommandForm.PROPERTY);
        try (DirectoryStream<Path> saved = Files.newDirectoryStream(Path.of(""), "crossed-matrix-*")) {
            for (Path file : saved) {
                Files.delete(file);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("cells")
    void aCellShowsItsEffectOrIsRefusedWithACommandThatDoes(Verb verb, Setting setting) {
        Sample sample = samples().get(setting);

        Session session = execute(command(verb, setting) + " " + sample.arguments);

        // only the scorecard of compare takes --real
        if (verb.refusal(setting).isPresent() || (verb == Verb.COMPARE && setting == Setting.REAL_THREADS)) {
            assertThat(session.exitCode).as(session.text).isEqualTo(2);
            Matcher advice = Pattern.compile("use: lockstep (.*)").matcher(session.text);
            assertThat(advice.find()).as(session.text).isTrue();
            session = execute(quick(advice.group(1), setting));
            if (setting == Setting.PARALLEL) {
                assertThat(session.exitCode).as(session.text).isZero();
                return;
            }
        }
        if (setting != Setting.THRESHOLD && setting != Setting.PARALLEL) {
            boolean isUndecided = verb == Verb.DIAGNOSE && session.text.contains(NO_LIMIT);
            assertThat(session.exitCode).as(session.text).isEqualTo(isUndecided ? ExitCode.UNDECIDED : ExitCode.HELD);
        }
        sample.effect.accept(session);
    }

    @Test
    void aDiagnosisIsUndecidedWithTwoSeedsAndDecidedWithTheDefault() {
        Session few = execute("diagnose " + FILE + " --seeds 1..2");
        Session usual = execute("diagnose " + FILE);

        assertThat(few.exitCode).as(few.text).isEqualTo(ExitCode.UNDECIDED);
        assertThat(few.text).contains(NO_LIMIT, "too few seeds");
        assertThat(usual.exitCode).as(usual.text).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bench raft --set nodes=3,7",
                "bench raft pbft --set nodes=4,7",
                "bench raft --arm nodes=7",
                "bench DIR/s.yaml --arm nodes=7",
                "diagnose DIR/s.yaml --set nodes=3,7 --threshold latency.p50<1s"
            })
    void severalRefusedSettingsLeadToOneCommandThatWorks(String command) {
        Session refused = execute(command + " --seeds 1..2");
        Matcher advice = Pattern.compile("use: lockstep (.*)").matcher(refused.text);
        assertThat(advice.find()).as(refused.text).isTrue();

        Session session = execute(advice.group(1) + " --duration 2s --set workload.rate=20");

        assertThat(session.exitCode).as(session.text).isZero();
        assertThat(session.ran("nodes")).contains("7");
    }

    @ParameterizedTest
    @EnumSource(Verb.class)
    void aMisspelledFigureIsRefusedBeforeTheFirstRun(Verb verb) {
        Session session = execute(command(verb, Setting.PLOT) + " --plot DIR/f.svg:x=seed,y=latncy.p50");

        assertThat(session.exitCode).as(session.text).isEqualTo(2);
        assertThat(session.text.lines()).singleElement().asString().contains("did you mean latency.p50");
    }

    @Test
    void aScenarioThatTheUserDidNotNameIsCalledAnExample() {
        assertThat(execute("baseline compare DIR/baseline.json --real").text)
                .contains("with raft as an example, use: lockstep real raft");
    }

    /** Shortens an advised command whose defaults take long. */
    private static String quick(String command, Setting setting) {
        return command
                + (command.matches("\\w+ raft .*") ? " --duration 2s --set workload.rate=20" : "")
                + (command.startsWith("real") && setting == Setting.REAL_THREADS
                        ? " --warm-up 1ms --no-leak-check"
                        : "");
    }

    @Test
    void everySettingHasASample() {
        assertThat(Streams.concat(samples().keySet().stream(), OF_SWEEP.stream()))
                .containsExactlyInAnyOrder(Setting.values());
    }

    @Test
    void everySharedOptionIsASetting() {
        CommandSpec command = CommandSpec.create();
        ExperimentArguments.addTo(command, Verb.SWEEP, Map.of(), new ExportOption(), new PlotOption());

        assertThat(command.options())
                .extracting((OptionSpec option) -> OptionNames.of(option).get(0))
                .filteredOn(name ->
                        !List.of("--every", ExportOption.BY, SeedOption.NAME).contains(name))
                .isSubsetOf(samples().keySet().stream().map(Setting::option).toList());
    }

    private Session execute(String command) {
        List<String> words = new ArrayList<>(ManualCommand.words(command.replaceAll(" --history \\S+", "")));
        words.replaceAll(word -> word.replace("DIR/", directory + "/"));
        String history = "--history=" + directory.resolve(++sessions + ".duckdb");
        words.add(history);
        CapturedOutput text = new CapturedOutput();
        return new Session(execute(words, text), text.toString(UTF_8), directory, history);
    }

    private static int execute(List<String> words, CapturedOutput text) {
        PrintStream stream = new PrintStream(text, true, UTF_8);
        return Verbose.execute(words.toArray(String[]::new), stream, stream);
    }
}
