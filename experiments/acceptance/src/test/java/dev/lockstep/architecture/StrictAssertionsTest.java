package dev.lockstep.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rejects assertions that also accept an undecided run, in tests, templates and the manual. */
class StrictAssertionsTest {

    private static final Pattern WEAK = Pattern.compile(String.join(
            "|",
            "\\.violations\\(\\)\\)(\\s*\\.(as|extracting)\\([^;]*?\\))*\\s*\\.(isEmpty\\(|hasSize\\(0)",
            "\\.(held|violations\\(\\)\\.isEmpty)\\(\\)\\)(\\s*\\.as\\([^;]*?\\))?\\s*\\.isTrue\\(",
            "assertTrue\\([^;!]*\\.(held|violations\\(\\)\\.isEmpty)\\(\\)[,)]",
            "assertEquals\\(\\s*List\\.of\\(\\),[^;]*\\.violations\\(\\)"));

    /** Build output, main code, the projects of earlier releases, and the samples below. */
    private static final Pattern SKIPPED =
            Pattern.compile("/(\\.\\w[^/]*|target|main/java|resources/released|StrictAssertionsTest\\.java)$");

    @Test
    void noAssertionTakesTheAbsenceOfViolationsForAPass() throws IOException {
        List<File> sources = sources(new File("../..")).toList();
        List<String> weak = new ArrayList<>();
        for (File source : sources) {
            String text = Files.readString(source.toPath());
            if (text.contains(".violations()") || text.contains(".held()")) {
                WEAK.matcher(text).results().forEach(match -> weak.add(source + ": " + match.group()));
            }
        }

        assertThat(sources)
                .extracting(File::getName)
                .contains("RunnerTest.java", "ScenarioTest.java.template", "api.md");
        assertThat(weak)
                .as("use Verdicts.assertPassed, or compare status() with PASSED")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "assertThat(result.violations()).isEmpty();",
                "assertThat(run(1)\n.violations())\n.as(name())\n.extracting(Violation::text).isEmpty();",
                "assertThat(result.held()).as(name).isTrue();",
                "assertTrue(result.violations().isEmpty());",
                "assertEquals(List.of(), result.violations(), name);"
            })
    void eachWeakFormIsRecognized(String assertion) {
        assertThat(assertion).containsPattern(WEAK);
    }

    static Stream<File> sources(File file) {
        if (SKIPPED.matcher(file.getPath().replace(File.separatorChar, '/')).find()) {
            return Stream.empty();
        }
        File[] children = file.listFiles();
        return children == null
                ? Stream.of(file).filter(source -> source.getName().matches(".*\\.(java|template|md)"))
                : Stream.of(children).flatMap(StrictAssertionsTest::sources);
    }
}
