package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.results.TextTable;
import org.junit.jupiter.api.Test;

class OutputCaptureTest {

    @Test
    void aPrintedTableStaysATableAndTheTerminalGetsItsText() {

        OutputCapture capture = new OutputCapture(() -> {});
        TextTable table = new TextTable().text("size").figures("time").row("3", "1 ± 2");

        capture.out().println("before");
        capture.out().println(table);
        capture.out().print("after\n\n a   1\n bb  2\n");

        assertThat(capture.blocks())
                .containsExactly(
                        new Prose("before"),
                        table.toTable(),
                        new Prose("after"),
                        new Preformatted("", " a   1\n bb  2"));
        assertThat(capture.take()).isEqualToNormalizingNewlines("before\n" + table + "\nafter\n\n a   1\n bb  2\n");
        assertThat(capture.take()).isEmpty();
    }
}
