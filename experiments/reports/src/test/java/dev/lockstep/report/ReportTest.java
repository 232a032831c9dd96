package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Verdict;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {

    @Test
    void textEndsWithTheVerdictAndAPageOfTheSameContentBeginsWithIt() {
        TextTable table = new TextTable().text("name").row("a");
        Verdict verdict = Verdicts.failed("");
        Facts cost = Facts.of(new Fact("time", "1 s"));
        Report report = new Report("Result")
                .section("Names")
                .table(table)
                .section("Empty")
                .table(new TextTable().text("nothing"))
                .cost(cost)
                .findings(List.of("stale read"))
                .verdict(verdict);

        assertThat(text(report))
                .containsExactly("", "name", "──────", "a", "time         1 s", "stale read", "A CHECK FAILED");
        assertThat(report.page("title", "", "lockstep run").sections())
                .containsExactly(
                        Section.of("Result", verdict, new Prose("stale read")),
                        Section.of("Names", table.toTable()),
                        Section.of("Run it again", new Preformatted("sh", "lockstep run"), cost));
    }

    @Test
    void textDoesNotComputeCharts() {
        Report report = new Report("Result").prose("text").charts(() -> {
            throw new AssertionError("computed");
        });

        assertThat(text(report)).containsExactly("text");
    }

    private static List<String> text(Report report) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        report.print(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        return bytes.toString(StandardCharsets.UTF_8).lines().map(String::strip).toList();
    }
}
