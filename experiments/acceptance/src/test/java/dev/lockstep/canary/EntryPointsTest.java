package dev.lockstep.canary;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import dev.lockstep.cli.shared.CommandSyntax;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Keeps the columns of the matrices in step with the command table and the supported API. */
class EntryPointsTest {

    private static final String REASONS = "canary/without-column.txt";

    private static List<String> existing;
    private static List<String> covered;
    private static List<String> excused;

    @BeforeAll
    static void readAll() throws IOException {
        existing = new ArrayList<>(new CommandSyntax().commandsAndOptions());
        existing.addAll(RunStarters.ofSupportedApi());
        covered = Stream.of(EntryPoint.values())
                .flatMap(entry -> entry.covered().stream())
                .toList();
        excused = new ArrayList<>();
        String text = Resources.toString(Resources.getResource(REASONS), StandardCharsets.UTF_8);
        for (String paragraph : Splitter.onPattern("\\R\\R").split(text)) {
            assertThat(paragraph).as("a paragraph begins with its reason").startsWith("# ");
            Splitter.onPattern(",|\\R")
                    .trimResults()
                    .omitEmptyStrings()
                    .split(paragraph.replaceAll("(?m)^#.*$", ""))
                    .forEach(excused::add);
        }
    }

    @Test
    void everyCommandOptionAndMethodThatStartsARunHasAColumnOrAReason() {
        assertThat(existing.stream()
                        .filter(name -> !covered.contains(name))
                        .filter(name -> excused.stream().noneMatch(excuse -> matches(excuse, name))))
                .as("add each to an EntryPoint, or give the reason in %s", REASONS)
                .isEmpty();
    }

    @Test
    void everyColumnAndReasonNamesSomethingThatExists() {
        assertThat(Stream.concat(covered.stream(), excused.stream()))
                .filteredOn(listed -> existing.stream().noneMatch(name -> matches(listed, name)))
                .isEmpty();
    }

    /** An option without a command stands for that option of every command, and a command for all its options too. */
    private static boolean matches(String excuse, String name) {
        return name.equals(excuse)
                || name.startsWith(excuse + " --")
                || (excuse.startsWith("--") && name.endsWith(" " + excuse));
    }
}
