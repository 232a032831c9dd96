package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.graph.Traverser;
import dev.lockstep.cli.shared.CommandSyntax;
import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requires documented commands to have the same arguments in bash, PowerShell and cmd. */
class PortableCommandsTest {

    private static final Pattern COMMAND =
            Pattern.compile("(\\w+=\\S+ )*((\\./)?lockstep|mvn|gradle|java|keytool|--[a-z-]+) \\S.*");

    /** PowerShell splits {@code -Da.b} at the dot. */
    private static final String PLAIN = "(?!-[A-Za-z]\\S*[.,])[\\w.,:/+@=%-]+";

    /** PowerShell passes a word without a space to a batch file unquoted. */
    private static final String QUOTED = "\"(?![^ \"]*[<>|&^][^ \"]*\")[^\"$`!\\\\]+\"";

    /** cmd expands {@code %NAME%} even in quotes. */
    private static final Pattern PORTABLE = Pattern.compile("(?!.*%\\w+%)[\\w./-]+( (" + PLAIN + "|" + QUOTED + "))*");

    @Test
    void theCommandsOfAllPagesAndTemplatesArePortable() {
        List<String> lines = new ArrayList<>();
        for (File file : Traverser.forTree(PortableCommandsTest::sourcesIn).breadthFirst(new File("../.."))) {
            if (file.getName().matches(".*\\.md(\\.template)?")) {
                Page page = Page.read(file.toPath());
                page.blocks().forEach(block -> lines.addAll(block.lines()));
                lines.addAll(page.code());
            }
        }
        assertThat(lines).contains("mvn verify");
        assertThat(unportable(lines)).isEmpty();
    }

    @Test
    void theExamplesInTheHelpArePortable() {
        List<String> examples = new CommandSyntax()
                .footers().stream()
                        .filter(line -> line.startsWith("  lockstep "))
                        .toList();
        assertThat(examples).isNotEmpty();
        assertThat(unportable(examples)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "mvn -Da.b=c",
                "mvn -Dexec.args=\"a b\"",
                "mvn -Pa,b",
                "mvn test \\",
                "A=b lockstep list",
                "lockstep list # all",
                "--set 'a=b'",
                "--set a={}",
                "--threshold \"a<5\"",
                "--out \"$HOME\"",
                "--out %TEMP%",
                "./lockstep replay *.json"
            })
    void theSyntaxOfOneShellIsFound(String command) {
        assertThat(unportable(List.of(command))).containsExactly(command);
    }

    private static List<String> unportable(List<String> lines) {
        return lines.stream()
                .map(String::strip)
                .filter(COMMAND.asMatchPredicate())
                .filter(PORTABLE.asMatchPredicate().negate())
                .toList();
    }

    private static List<File> sourcesIn(File directory) {
        File[] files = directory.listFiles((parent, name) -> !name.matches("\\..*|target|java|test"));
        return files == null ? List.of() : List.of(files);
    }
}
