package dev.lockstep.views;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Column;
import dev.lockstep.page.Table;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatexTableTest {

    @Test
    void aTableThatFitsAColumnHasOneRowOfHeadings() {
        assertThat(table(2))
                .startsWith("\\begin{tabular}{rr}\n\\hline\np50 latency (ms) & p50 latency (ms) \\\\\n\\hline");
    }

    @Test
    void aWiderTableStacksItsHeadingsAboveTheRule() {
        Table table = Table.of(
                List.of(
                        Column.text("arm"),
                        Column.figures("options.electionTimeout"),
                        Column.figures("allocation of a replica (B per op)")),
                List.of(List.of("raft", "1s", "1,234")));

        assertThat(LatexTable.of(table, List.of(), List.of()).lines())
                .containsSequence(
                        "\\hline",
                        " & options. & allocation of a replica \\\\",
                        "arm & electionTimeout & (B per op) \\\\",
                        "\\hline");
    }

    @Test
    void aTableThatWouldLeaveThePageLosesPaddingAndThenSize() {
        assertThat(table(8)).startsWith("\\begin");
        assertThat(table(9)).startsWith("{\\setlength{\\tabcolsep}").endsWith("\\end{tabular}}\n");
        assertThat(table(12)).startsWith("{\\footnotesize\\setlength");
    }

    @Test
    void aTableThatAlmostFitsAColumnLosesPadding() {
        Table table =
                Table.of(Collections.nCopies(4, Column.figures("ms")), List.of(Collections.nCopies(4, "112.3 ± 0.4")));

        assertThat(LatexTable.of(table, List.of(), List.of())).startsWith("{\\setlength{\\tabcolsep}");
    }

    private static String table(int columns) {
        return LatexTable.of(
                Table.of(
                        Collections.nCopies(columns, Column.figures("p50 latency (ms)")),
                        List.of(Collections.nCopies(columns, "12.3 ± 0.4"))),
                List.of(),
                List.of());
    }
}
