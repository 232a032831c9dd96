package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.golden.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands of the README that need no scaling down, and compares its samples and figures with their results.
 * The figures are SVG files, whose text depends neither on the JDK nor on the installed fonts.
 */
@Tag("slow")
@Tag("golden")
class ReadmeTest {

    private static final Page README = Page.read(Path.of("../../README.md"));

    @SuppressWarnings("NullAway.Init") // runCommands sets it
    private static ManualRun run;

    @BeforeAll
    static void runCommands(@TempDir Path directory) throws IOException, InterruptedException {
        List<ManualCommand> asWritten = ManualCommand.of(README).stream()
                .filter(command -> Smaller.runsAsWritten(command.text()))
                .toList();
        run = ManualRun.of(List.of(README), asWritten, directory);
    }

    static Stream<ManualCommand> commandsWithSamples() {
        return ManualCommand.of(README).stream()
                .filter(command -> !command.sample().isEmpty());
    }

    static Stream<String> figures() {
        return README.links().stream().filter(link -> link.startsWith("docs/pictures/"));
    }

    @ParameterizedTest
    @MethodSource("commandsWithSamples")
    void aSampleQuotesWhatIsPrinted(ManualCommand command) throws IOException {
        assertThat(run.commands()).as("commands that Smaller leaves as written").contains(command);
        assertThat(Quotation.mismatch(String.join("\n", command.sample()), run.printed(command)))
                .as(run.transcript(command))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("figures")
    void aFigureIsWhatItsCommandSaves(String link) throws IOException {
        Path shown = README.file().resolveSibling(link);
        String name = shown.getFileName().toString();
        ManualCommand command = run.commands().stream()
                .filter(candidate -> candidate.text().contains("--plot " + name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no command that Smaller leaves as written saves " + name));
        assertThat(run.exitCode(command)).as(run.transcript(command)).isZero();

        Path saved = run.directory().resolve(name);
        if (Golden.isRewriting()) {
            Files.copy(saved, shown, StandardCopyOption.REPLACE_EXISTING);
        }
        assertThat(Files.readAllLines(shown))
                .withFailMessage(
                        "%s is not what its command saves. Regenerate it, and check what the README says about it:%n"
                                + ".ci/rewrite-golden ReadmeTest",
                        link)
                .isEqualTo(Files.readAllLines(saved));
    }
}
