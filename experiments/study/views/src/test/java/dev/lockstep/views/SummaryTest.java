package dev.lockstep.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.results.Summary;
import dev.lockstep.results.Summary.Layout;
import dev.lockstep.results.TextTable;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SummaryTest {
    private static final String VIOLATION =
            "violation of safety: " + "server 1 has another entry ".repeat(9) + "at index 24";

    private static List<String> notes(int count, int words) {
        return IntStream.range(0, count)
                .mapToObj(note -> "note: number" + note + " word".repeat(words))
                .toList();
    }

    private static TextTable table(int rows, int metrics, int nameLength) {
        TextTable table = new TextTable().text("options.replication.batchDelay").keyed();
        IntStream.range(0, metrics).forEach(metric -> table.figures("p99 latency of reads (ms)"));
        for (int row = 0; row < rows; row++) {
            String value = "," + (100 + row) + " ± 12";
            table.row(Stream.concat(
                            Stream.of("r" + row + "x".repeat(nameLength)),
                            IntStream.range(0, metrics).mapToObj(column -> column + value))
                    .toArray(String[]::new));
        }
        return table;
    }

    @Test
    void thePartsHaveOneOrderWhicheverIsAddedFirst() {
        Summary summary = new Summary()
                .footer("fingerprint", "abc")
                .notes(notes(1, 1))
                .answer(table(1, 1, 0))
                .verdict(new Banner(Tone.GOOD, "all checks held"))
                .verdict(new Banner(Tone.BAD, "WORSE"));

        assertThat(String.join("\n", new SummaryText(summary, Layout.ALONE).lines("--verbose")))
                .containsSubsequence(
                        "WORSE", "all checks held", "0,100 ± 12", "note: number0", "fingerprint  abc", "--verbose");
    }

    @Test
    void furtherNotesAreCountedAndFollowInTheFullOutput() {
        Summary summary = new Summary().notes(notes(5, 1));

        assertThat(new SummaryText(summary, Layout.ALONE).lines("--verbose"))
                .hasSize(4)
                .endsWith("notes        2 more, shown by --verbose");
        assertThat(new SummaryText(summary, Layout.LEADING).rest())
                .isEqualTo(notes(5, 1).subList(3, 5));
    }

    @Test
    void longNotesGiveWayToTheTableOnOneScreen() {
        Summary summary = new Summary().setUp("raft").answer(table(14, 2, 0)).notes(notes(3, 70));

        assertThat(new SummaryText(summary, Layout.TERMINAL).lines("--verbose"))
                .hasSizeLessThan(28)
                .anyMatch(line -> line.contains("more, shown by"));
    }

    @Test
    void aViolationIsNeverCutAndStaysOneLineForScripts() {
        Summary summary = new Summary().violations(List.of(VIOLATION));

        assertThat(new SummaryText(summary, Layout.ALONE).lines("")).contains(VIOLATION);
        assertThat(new SummaryText(summary, Layout.TERMINAL).lines("")).allMatch(line -> line.length() <= 100);
        assertThat(String.join(" ", new SummaryText(summary, Layout.TERMINAL).lines(""))
                        .replaceAll(" +", " "))
                .contains(VIOLATION);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "5, 0", "4, 200", "8, 30", "20, 0"})
    void aTableFitsTheWidthAndKeepsEveryNumberWhole(int metrics, int nameLength) {
        List<String> lines =
                new SummaryText(new Summary().answer(table(2, metrics, nameLength)), Layout.ALONE).lines("");

        assertThat(lines).allMatch(line -> line.length() <= 100);
        for (int metric = 0; metric < metrics; metric++) {
            String value = " " + metric + ",101 ± 12";
            assertThat(lines).anyMatch(line -> line.startsWith(" r1") && line.contains(value));
        }
    }
}
