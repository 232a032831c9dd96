package dev.lockstep.cli.shared;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.cli.AllCommands;
import dev.lockstep.cli.CapturedOutput;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.LockstepMapper;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;

/** An option has the same names in every command. */
class OptionNamesTest {

    private static final PrintStream NOWHERE = new PrintStream(OutputStream.nullOutputStream());
    private static final CommandLine ROOT = AllCommands.parser(new Terminal(NOWHERE, NOWHERE));

    /** The names of each concept that has several, the primary name first, and the label of its value. */
    private static final Map<List<String>, String> CONCEPTS = Map.of(
            List.of("--parallel", "--jobs"), "N",
            List.of("--threshold", "--subject-to"), "BOUND",
            List.of("--since", "--days"), "TIME");

    @Test
    void everyCommandHasAllNamesOfAConceptOrNone() {
        assertThat(HelpTopics.commands(ROOT).flatMap(command -> errors(command.getCommandSpec()).stream()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"--jobs,N", "--parallel,N", "--jobs --parallel,N", "--seeds --seed,N", "--out --output,DIR"})
    void aMissingAliasAnotherPrimaryNameOrAnUnlistedAliasIsFound(String names, String label) {
        CommandSpec planted = CommandSpec.create()
                .addOption(OptionSpec.builder(names.split(" ", -1))
                        .paramLabel(label)
                        .build());

        assertThat(errors(planted)).hasSize(1);
    }

    private static List<String> errors(CommandSpec command) {
        List<String> errors = new ArrayList<>();
        for (OptionSpec option : command.options()) {
            List<String> names = OptionNames.of(option);
            boolean isShared = CONCEPTS.keySet().stream().anyMatch(concept -> !Collections.disjoint(concept, names));
            if ((isShared || names.size() > 1) && !option.paramLabel().equals(CONCEPTS.get(names))) {
                errors.add(command.qualifiedName() + " " + names + " " + option.paramLabel());
            }
        }
        return errors;
    }

    @Test
    void helpShowsThePrimaryNameFirst() {
        assertThat(execute(0, "explore --help")).contains("--parallel, --jobs=N", "-h, --help");
    }

    @Test
    void completionOffersAliases() {
        assertThat(execute(0, "completion")).contains("'--parallel' '--jobs'");
    }

    @Test
    void aRangeOfSeedsIsTheSameAsTrials() {
        assertThat(json("run echo-test --seeds 3..5 --jobs 1").path("fingerprint"))
                .isEqualTo(json("run echo-test --seed 3 --trials 3").path("fingerprint"));
        assertThat(json("run echo-test --seeds 7..7").path("seed").asLong(0)).isEqualTo(7);
    }

    @ParameterizedTest
    @CsvSource({"run echo-test", "sweep echo-test", "explore raft --cover none"})
    void aNumberAfterSeedsIsACountAndAfterSeedIsOneSeed(String command) {
        assertThat(execute(0, command + " --seeds 3")).containsPattern("\\b3 runs(?!/s)|seeds 1\\.\\.3");
        assertThat(execute(0, command + " --seed 3")).doesNotContainPattern("\\b3 runs(?!/s)|seeds 1\\.\\.3");
        assertThat(execute(2, command + " --seed 3 --seeds 3")).contains("must not be combined with --seed");
    }

    @Test
    void aCommandOfOneSeedRejectsACount() {
        assertThat(execute(2, "doctor echo-test --seeds 3")).contains("--seeds 3 must be replaced with --seed");
    }

    @Test
    void aListOfSeedsRunsExactlyThoseSeeds() {
        String output = execute(1, "run echo-test --seeds 9,1,4..5 --threshold latency.p50<1ns");

        assertThat(output).containsPattern(",\\s+seeds 9,1,4\\.\\.5\n").contains("in 4 of 4 runs");
        JsonNode listed = json("run echo-test --seeds 3,4,9");
        assertThat(listed.path("seeds").asString("")).isEqualTo("3,4,9");
        assertThat(3 * listed.at("/cells/0/measures/operationsSucceeded/mean").asDouble(0))
                .isCloseTo(
                        Stream.of(3, 4, 9)
                                .mapToDouble(seed -> json("run echo-test --seed " + seed)
                                        .at("/operations/succeeded")
                                        .asDouble(0))
                                .sum(),
                        within(1e-6));
        assertThat(listed.path("fingerprint"))
                .isNotEqualTo(json("run echo-test --seeds 3..5").path("fingerprint"));
    }

    @Test
    void aSweepAcceptsTheAliases() {
        assertThat(execute(0, "sweep echo-test --seed 7 --jobs 2")).contains("7");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "doctor echo-test --seeds 1..5|--seeds 1..5 must be replaced with --seed",
                "predict echo-test --seed 1,2|'--seed': 1,2 must be one seed",
                "run echo-test --seed 1..5|take several with --seeds",
                "run echo-test --seeds 1..5 --trials 2|--seeds 1..5 must not be combined with --seed or --trials",
                "run echo-test --seeds 5..1|must be in ascending order",
                "sweep echo-test --jobs many|'--jobs': many must be an integer",
                "history trends --since 12h|--since 12h must be one or more whole days",
                "history trends --days 0|--since 0 must be one or more whole days"
            })
    void aWrongValueIsExplained(String command, String message) {
        assertThat(execute(2, command)).contains(message);
    }

    private static JsonNode json(String command) {
        return LockstepMapper.json().readTree(execute(0, command + " --json"));
    }

    static String execute(int exitCode, String command) {
        ByteArrayOutputStream bytes = new CapturedOutput();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int actual = Lockstep.execute(command.split(" ", -1), out, out);
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(output).isEqualTo(exitCode);
        return output;
    }
}
