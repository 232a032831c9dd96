package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.lockstep.results.Wrapping;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuotationTest {

    private static final String OUTPUT = "a\nb 12 \na\nc\n";
    private static final List<Page.Block> README =
            Page.read(Path.of("../../README.md")).blocks();

    @ParameterizedTest
    @ValueSource(strings = {"a|b 12|a|c", "a|...|c", "a|b ...|...", "...|a|c", "a|b|  ↪ 12|..."})
    void aSampleMayOmitWhatItMarks(String sample) {
        assertThat(Quotation.mismatch(sample.replace('|', '\n'), OUTPUT)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"b 12|a|c", "a|a|c", "a|b 12|a", "a|b|a|c", "a|b ...|c"})
    void anUnmarkedOmissionIsFound(String sample) {
        assertThat(Quotation.mismatch(sample.replace('|', '\n'), OUTPUT)).isPresent();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a|b 1 ...|...", "...|c|...|a|...", "...|c|d", "a|b|  ↪ 13|..."})
    void aChangedMovedOrAddedLineIsFound(String sample) {
        assertThat(Quotation.mismatch(sample.replace('|', '\n'), OUTPUT)).isPresent();
    }

    @Test
    void everySampleFitsTheWidthOfASummary() {
        assertThat(Page.all().stream()
                        .flatMap(page -> page.blocks().stream())
                        .filter(block ->
                                block.language().equals("text") || block.lines().contains("..."))
                        .flatMap(block -> block.lines().stream()))
                .isNotEmpty()
                .filteredOn(line -> line.length() > Wrapping.WIDTH)
                .isEmpty();
    }

    /** The samples of the README that {@link ReadmeTest} does not compare, because their runs take too long. */
    static IntStream textBlocks() {
        return IntStream.range(0, README.size())
                .filter(i -> README.get(i).language().equals("text"));
    }

    @ParameterizedTest
    @MethodSource("textBlocks")
    void theReadmeQuotesTheGuidesSampleOfTheSameCommand(int block) {
        String command = README.get(block - 1).lines().get(0).replace("./lockstep", "lockstep");
        List<String> guide = Page.all().stream()
                .filter(page -> page.file().startsWith("../../docs/guide"))
                .flatMap(page -> page.blocks().stream())
                .map(other -> text(other))
                .toList();
        int same = Iterables.indexOf(guide, other -> other.matches(Pattern.quote(command) + "( --report \\S+)?"));

        assertThat(same).as("the block of the guide with %s", command).isNotNegative();
        assertThat(Quotation.mismatch(text(README.get(block)), guide.get(same + 1)))
                .isEmpty();
    }

    private static String text(Page.Block block) {
        return String.join("\n", block.lines());
    }
}
