package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.AllCommands;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.FaultType;
import dev.lockstep.results.Summary;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** What a user sees in a terminal of 100 columns and 40 lines. */
class TerminalOutputTest {

    private static final PrintStream NOWHERE =
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    private static final String SMALL = "raft-quorums --history none --set duration=4s --set nodes=3";
    private static final String RUN = "run raft-across-regions --history none --set duration=6s --set faults=[]";

    @Tag("ci")
    @Test
    void theOverviewFitsOneScreenAndHasALineForEachCommand() {
        CommandLine root = AllCommands.parser(new Terminal(NOWHERE, NOWHERE));
        String help = root.getUsageMessage(CommandLine.Help.Ansi.OFF);

        assertThat(help.lines()).hasSizeLessThan(40);
        assertThat(root.getSubcommands().keySet())
                .allSatisfy(name -> assertThat(help).containsOnlyOnce("\n  " + name + " "));
        assertHelpFits(root);
    }

    private static void assertHelpFits(CommandLine command) {
        assertThat(command.getUsageMessage(CommandLine.Help.Ansi.OFF).lines()).allMatch(line -> line.length() <= 100);
        // picocli would wrap a longer line, and break an example in the middle
        assertThat(command.getCommandSpec().usageMessage().footer()).allMatch(line -> line.length() < 100);
        command.getSubcommands().values().forEach(TerminalOutputTest::assertHelpFits);
    }

    @Test
    void listTakesATopicAndSuggestsOneForATypo() {
        assertThat(execute(true, 0, "list").lines()).allMatch(line -> line.length() <= 100);
        assertThat(execute(true, 0, "list faults"))
                .containsPattern("crash +node, at, \\[restartAfter]")
                .doesNotContain("raft");
        assertThat(LockstepMapper.json()
                        .readTree(execute(true, 0, "list --json faults"))
                        .path("faults"))
                .hasSize(FaultType.values().length);
        assertThat(execute(true, 2, "list protocls")).contains("topic=protocls is unknown, did you mean protocols?");
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"", " --trials 2"})
    void aRunIsSummarizedUnlessVerbose(String trials) {
        String command = RUN + trials + " --threshold latency.p99<1ms --threshold throughput>0";
        String summary = execute(true, 1, command);

        assertThat(summary).containsSubsequence("A THRESHOLD WAS CROSSED", "all checks held", "CROSSED", "--verbose");
        assertThat(execute(true, 0, RUN + trials + " --threshold throughput>0")).doesNotContain("CROSSED");
        assertThat(summary.lines()).hasSizeLessThanOrEqualTo(30);
        assertThat(execute(false, 1, command)).isEqualTo(summary);
        assertThat(execute(true, 1, command + " --verbose"))
                .doesNotContain("--verbose")
                .hasLineCount(
                        (int) execute(false, 1, command + " --verbose").lines().count());
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"", " --trials 2"})
    void theDetailsFollowTheSummaryAndRepeatNoLine(String trials) {
        List<String> lines =
                execute(false, 0, "run --verbose " + SMALL + trials).lines().toList();

        assertThat(lines.get(1)).startsWith("all checks held").isEqualTo(lines.getLast());
        assertThat(lines.subList(2, lines.size()))
                .filteredOn(line -> line.matches(".*\\w.*"))
                .doesNotHaveDuplicates();
        assertThat(lines).filteredOn(line -> line.contains("fingerprint")).hasSize(1);
        assertThat(lines)
                .filteredOn(line -> line.contains("operations invoked"))
                .hasSize(trials.isEmpty() ? 1 : 0);
        assertThat(execute(false, 0, "run --summary " + SMALL + trials))
                .isEqualTo(execute(true, 0, "run " + SMALL + trials));
    }

    @ParameterizedTest
    @ValueSource(strings = {"run", "run --trials 2", "run --verbose", "sweep --seeds 1", "sweep --seeds 1 --verbose"})
    void aFailureOpensWithItsViolationAndReplayCommand(String command, @TempDir Path directory) {
        String twins = "{byzantine: {node: %d, at: 1s, behaviour: twins, victims: [3, 4]}}";
        String faults = "faults=[" + twins.formatted(0) + ", " + twins.formatted(1) + "]";
        List<String> lines = execute(
                        false,
                        1,
                        command + " pbft-quorums --history none --set nodes=4 --set clients=2",
                        "--set",
                        faults,
                        "--out",
                        directory.toString())
                .lines()
                .skip(1)
                .dropWhile(restOfSetUp -> restOfSetUp.startsWith("  "))
                .toList();

        assertThat(lines.get(0)).startsWith("A CHECK FAILED");
        assertThat(lines).filteredOn(line -> line.contains("violation of")).containsExactly(lines.get(1));
        assertThat(lines.get(2)).as("a continuation of the violation").doesNotStartWith(" ");
        assertThat(lines)
                .filteredOn(line -> line.startsWith("replay "))
                .hasSize(1)
                .isSubsetOf(lines.subList(0, Math.min(13, lines.size())));
    }

    @Test
    void aSummaryNamesTheListedSeeds() {
        assertThat(execute(false, 0, "run " + SMALL + " --summary --seeds 1,5"))
                .contains(", seeds 1,5\n", "worst seed");
    }

    @Test
    void aSaturationSearchThatMeetsNoBoundOpensWithThat() {
        assertThat(execute(
                        false, 1, "saturate " + SMALL + " --seeds 1 --most 200 --threshold latency.p50<0ms --summary"))
                .containsSubsequence("NO LOAD MEETS THE BOUNDS", "all checks held");
    }

    @Test
    void eachVerdictHasTheColourOfItsToneAndNoOtherTextHasAny() {
        String command = "saturate " + SMALL + " --seeds 1 --most 200 --threshold latency.p50<0ms";

        assertThat(colored(command, Map.of("TERM", "xterm")))
                .satisfiesExactly(
                        line -> assertThat(line)
                                .startsWith("\033[1m\033[31mNO LOAD MEETS THE BOUNDS")
                                .endsWith("\033[0m"),
                        line -> assertThat(line).startsWith("\033[32mall checks held"));
        assertThat(colored(command, Map.of("TERM", "xterm", "NO_COLOR", "1"))).isEmpty();
        assertThat(colored(command + " --json", Map.of("TERM", "xterm"))).isEmpty();
    }

    private static List<String> colored(String command, Map<String, String> environment) {
        return Summary.linesOf(out ->
                        AllCommands.execute(command.split(" ", -1), Terminal.of(out, NOWHERE, true, environment)))
                .stream()
                .filter(line -> line.contains("\033"))
                .toList();
    }

    @Test
    void theClassicConsoleOfWindowsGetsNoEscapeSequences() {
        assertThat(Terminal.supportsAnsi(true, Map.of())).isFalse();
        assertThat(Terminal.supportsAnsi(true, Map.of("WT_SESSION", "1"))).isTrue();
        assertThat(Terminal.supportsAnsi(false, Map.of())).isTrue();
    }

    @Test
    void aCrossedThresholdIsTheFirstVerdictAndTheLast() {
        assertThat(execute(false, 1, "run " + SMALL + " --verbose --threshold throughput<0")
                        .lines()
                        .skip(1))
                .startsWith("A THRESHOLD WAS CROSSED", "all checks held")
                .endsWith("A THRESHOLD WAS CROSSED");
    }

    @Test
    void theCommandForTheWorstRunOfACrossedThresholdRepeatsItsValue() {
        String threshold = " --summary --threshold throughput>1000";
        String output = execute(false, 1, "run " + SMALL + " --seeds 1..3" + threshold);
        String worst = output.replaceFirst("(?s).*at worst (.*?), seed.*", "$1");
        String repeat = output.replaceFirst("(?s).*\nrepeat   .*?(run raft[^\n]*).*", "$1");

        assertThat(execute(
                        false, 1, repeat.replace("\"", "").replace(" > ", ">").strip() + " --history none"))
                .contains("CROSSED: " + worst);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sweep " + SMALL + " --seeds 1..2",
                "compare raft-quorums pbft-quorums --history none --set duration=4s --set nodes=4 --seeds 1..2",
                "diagnose " + SMALL + " --seeds 1..2",
                "saturate " + SMALL + " --seeds 1 --most 200 --precision 50%",
                "tune " + SMALL + " --seeds 1..2 --maximize throughput --over nodes=3,5"
            })
    void aStudyOpensWithItsSummaryAndCanPrintItAlone(String command) {
        // two seeds cannot rule out that a change helps
        int exitCode = command.startsWith("diagnose") ? ExitCode.UNDECIDED : ExitCode.HELD;
        List<String> all =
                execute(false, exitCode, command + " --verbose").lines().toList();
        List<String> summary = execute(false, exitCode, command).lines().toList();

        assertThat(all).hasSizeGreaterThan(summary.size());
        // alone, the lines are wrapped, and one says what shows the rest
        assertThat(withSortedHeaders(all))
                .containsIgnoringWhitespaces(withSortedHeaders(summary).replaceFirst("more  +--verbose adds.*", ""));
        assertThat(summary.stream().limit(4)).anyMatch(line -> line.startsWith("all checks held in all runs"));
        assertThat(all).filteredOn(line -> line.startsWith("fingerprint")).hasSizeLessThan(2);
    }

    /** Joins lines, and sorts the words of each table's header, because wrapping its cells changes their order. */
    private static String withSortedHeaders(List<String> lines) {
        return Pattern.compile("(?m)((?:^ .*\\n)+)─+$")
                .matcher(String.join("\n", lines))
                .replaceAll(header ->
                        Stream.of(header.group(1).split("\\s+", -1)).sorted().collect(Collectors.joining()))
                .replace("\n", "");
    }

    @Test
    void anExperimentWithItsOwnTablesOpensWithTheVerdict() {
        assertThat(execute(false, 0, "run raft-figure16 --verbose --trials 1 --history none --set duration=2s")
                        .lines()
                        .dropWhile(line -> line.startsWith("raft-figure16: ") || line.startsWith("experiment ")))
                .startsWith("all checks held in all runs")
                .endsWith("all checks held in all runs")
                .containsOnlyOnce("randomness: time without leader, ms");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--json", "--verbose"})
    void theSummaryExcludesOtherFormsOfOutput(String option) {
        assertThat(execute(false, 2, "run " + SMALL + " --summary " + option))
                .contains("--summary cannot be combined with " + option);
    }

    @Test
    void theSummaryOfAFailedRunIncludesItsReplayCommand(@TempDir Path directory) {
        String twins = "{byzantine:{node:%d,at:1s,behaviour:twins,victims:[3,4]}}".replace(":", ": ");
        String summary = execute(
                true,
                1,
                "run pbft-quorums --history none --set nodes=4 --set clients=2 --set duration=10s",
                "--set",
                "faults=[" + twins.replace("%d", "0") + "," + twins.replace("%d", "1") + "]",
                "--out",
                directory.toString());

        assertThat(summary).contains("A CHECK FAILED", "violation of", "\nreplay ");
        assertThat(summary.lines()).hasSizeLessThanOrEqualTo(30);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run",
                "real",
                "predict",
                "sweep",
                "compare",
                "saturate",
                "diagnose",
                "tune --maximize throughput",
                "explore",
                "doctor"
            })
    void aMissingScenarioFileIsReportedFirst(String command) {
        assertThat(execute(false, 2, command + " s.yaml"))
                .startsWith("lockstep: file not found: scenario=s.yaml ")
                .hasLineCount(1)
                .doesNotContain("raft-election");
    }

    @Test
    void aMistypedExperimentGetsASuggestion() {
        assertThat(execute(false, 2, "run raft-electon")).contains("did you mean raft-election?");
    }

    private static String execute(boolean isTerminal, int exitCode, String command, String... more) {
        ByteArrayOutputStream bytes = new CapturedOutput();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] args = Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(more))
                .toArray(String[]::new);
        // a slow machine would add a progress line to standard error
        int actual = AllCommands.execute(
                args, new Terminal(out, exitCode == ExitCode.BAD_INPUT ? out : NOWHERE, isTerminal));
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(output).isEqualTo(exitCode);
        return output;
    }
}
