package dev.lockstep.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.Faults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManualLinksTest {

    private static final Path ROOT = Path.of("../..");

    @Test
    void everyLinkAndEveryPathIntoTheManualLeadsToAFileAndToAHeadingInIt() throws IOException {
        assertThat(DeadLinks.in(ROOT)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            examples/README.md | [a](%s) | ../docs/page.md | ../docs/gone.md
            examples/README.md | [a](%s) | ../docs/page.md#a-b | ../docs/page.md#b
            README.md | [a](%s) | docs | #bottom
            notebooks/a.ipynb | {"cells": [{"cell_type": "markdown", "source": ["[a](%s)"]}]} | ../docs/page.md | gone.ipynb
            notebooks/a.ipynb | {"cells": [{"cell_type": "markdown", "source": "[a](%s)"}]} | ../docs/page.md | gone.ipynb
            src/main/java/A.java | fail("see %s."); | docs/page.md | docs/gone.md
            src/main/java/A.java | fail("see %s."); | docs/page.md#a-b | docs/page.md#b
            init/README.md.template | See `%s`. | docs/page.md | docs/guide/page.md
            .ci/run | cat "$installed/%s" | docs/page.md | docs/gone.md
            pom.xml | <!-- %s --> | docs/page.md | docs/gone.md
            scenario.yaml | 'name: a # %s' | https://a.test/docs/b | docs/gone.md
            """)
    void aPlantedDeadReferenceIsFound(String name, String text, String live, String dead, @TempDir Path root)
            throws IOException {
        write(root.resolve("docs/page.md"), "## A `b`");
        write(root.resolve("module/target/copy.md"), "[a](gone.md)");
        write(root.resolve("src/test/resources/released/README.md"), "[a](gone.md)");

        write(root.resolve(name), text.formatted(live));
        assertThat(DeadLinks.in(root)).isEmpty();

        write(root.resolve(name), text.formatted(dead));
        assertThat(DeadLinks.in(root)).containsExactly(name + ": " + dead);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sim-kernel", "protocols", "network-models"})
    void everyClassAndMethodInAReadingOrderExists(String module) throws IOException {
        assertThat(ReadingOrder.missingNames(Page.read(ROOT.resolve(module + "/README.md"))))
                .as("names in %s/README.md without a link to a source that declares them", module)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [`Gone`](Gone.java) | Gone
            [`Gone`](Log.java) | Gone
            `Gone` | Gone
            [`Log.gone`](Log.java) | Log.gone
            [`Log.gone()`](Log.java) | Log.gone
            `gone()` | Log.gone
            """)
    void aPlantedNameInAReadingOrderIsFound(String planted, String missing, @TempDir Path root) throws IOException {
        write(root.resolve("Log.java"), """
                class Log {
                    int size = gone();

                    // calls gone()
                    int append() {
                        return gone();
                    }
                }
                """);
        Page page = new Page(
                root.resolve("README.md"), List.of("[`Log`](Log.java), [`Log.append`](Log.java), `append()`", planted));

        assertThat(ReadingOrder.missingNames(page)).containsExactly(missing);
    }

    @Test
    void thePagesInTheZipLinkOnlyToFilesInTheZip() throws IOException {
        assertThat(ZipLinks.dead(ROOT))
                .as("links to files that %s leaves out", ZipLinks.DESCRIPTOR)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            docs/guide/a.md | protocols/README.md
            docs/a.md | docs/build-site
            notebooks/kernel/A.java | notebooks/kernel/a.txt
            notebooks/a.ipynb | notebooks/old/a.ipynb
            experiments/examples/a/pom.xml | experiments/examples/a/run.sh
            LICENSE | lockstep
            """)
    void aPlantedLinkOutOfTheZipIsFound(String included, String omitted, @TempDir Path root) throws IOException {
        write(root.resolve(ZipLinks.DESCRIPTOR), Files.readString(ROOT.resolve(ZipLinks.DESCRIPTOR)));
        write(root.resolve(ZipLinks.MODULE + "/src/main/zip/README.md"), "[a](licences) [b](docs/page.md#b)");
        write(root.resolve(ZipLinks.MODULE + "/src/main/licences/MIT.txt"), "");
        write(root.resolve(included), "");
        write(root.resolve(omitted), "[a](gone.md)");
        write(root.resolve("docs/page.md"), "[a](../%s) [b](../%s)".formatted(included, omitted));

        assertThat(ZipLinks.dead(root)).containsExactly("docs/page.md: ../" + omitted);
    }

    @Test
    void theTableOfFactoriesNamesEachBuilderOfANodeFault() {
        List<String> names = Stream.of(Faults.OnNode.class.getMethods())
                .filter(method -> Fault.class.isAssignableFrom(method.getReturnType()))
                .map(method -> "`" + method.getName() + "`")
                .toList();

        assertThat(ROOT.resolve("docs/reference/scenarios.md")).content(UTF_8).contains(names);
    }

    @Test
    void theContentsLinkToEveryPageOfTheManual() {
        Page contents = Page.read(ROOT.resolve("docs/README.md"));
        List<Path> linked = contents.links().stream()
                .filter(link -> !link.matches("https?://.*"))
                .map(link -> contents.file().resolveSibling(link.replaceFirst("#.*", "")))
                .toList();

        assertThat(Page.all().stream().map(Page::file).filter(file -> !file.endsWith("README.md")))
                .isSubsetOf(linked);
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
