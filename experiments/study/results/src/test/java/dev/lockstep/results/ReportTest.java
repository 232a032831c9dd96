package dev.lockstep.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Banner;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Section;
import dev.lockstep.page.Tone;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportTest {

    @Test
    void aPageBeginsWithTheSummaryOmitsEmptySectionsAndEndsWithTheCost() {
        TextTable table = new TextTable().text("name").row("a");
        Banner verdict = new Banner(Tone.BAD, "A CHECK FAILED");
        Facts cost = Facts.of(new Fact("time", "1 s"));
        Report report = new Report("Result")
                .section("Names")
                .table(table)
                .section("Empty")
                .table(new TextTable().text("nothing"))
                .cost(cost);

        assertThat(text(report)).containsExactly("", "name", "──────", "a", "time         1 s");
        assertThat(report.page("title", "", List.of(verdict), List.of(), "lockstep run")
                        .sections())
                .containsExactly(
                        Section.of("Result", verdict),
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
        return report.lines().stream()
                .flatMap(text -> (text + "\n").lines())
                .map(String::strip)
                .toList();
    }
}
