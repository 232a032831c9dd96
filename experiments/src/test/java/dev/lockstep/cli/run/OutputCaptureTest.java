package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.report.TextTable;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class OutputCaptureTest {

    @Test
    void aPrintedTableStaysATableAndTheTerminalGetsItsText() {
        ByteArrayOutputStream terminal = new ByteArrayOutputStream();
        OutputCapture capture = new OutputCapture(new PrintStream(terminal, true, StandardCharsets.UTF_8));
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
        assertThat(terminal.toString(StandardCharsets.UTF_8))
                .isEqualToNormalizingNewlines("before\n" + table + "\nafter\n\n a   1\n bb  2\n");
    }
}
