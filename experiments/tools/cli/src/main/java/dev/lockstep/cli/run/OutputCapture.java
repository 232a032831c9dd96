package dev.lockstep.cli.run;

import com.google.common.base.Splitter;
import dev.lockstep.page.Block;
import dev.lockstep.page.Preformatted;
import dev.lockstep.page.Prose;
import dev.lockstep.results.TextTable;
import dev.lockstep.views.OutcomeText;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Captures an experiment's own output for the terminal and for a report: a printed {@link TextTable} as a table, and
 * text as paragraphs.
 */
final class OutputCapture {

    private final Printed printed;
    private final List<Block> blocks = new ArrayList<>();
    private final PrintStream out;

    /** The length of the text that {@link #blocks} covers. */
    private int converted;

    private static final class Printed extends ByteArrayOutputStream {
        private final Runnable listener;
        private int taken;

        Printed(Runnable listener) {
            this.listener = listener;
        }

        @Override
        public void flush() {
            listener.run();
        }

        synchronized String take() {
            String text = new String(buf, taken, count - taken, StandardCharsets.UTF_8);
            taken = count;
            return text;
        }
    }

    /** Creates a capture that calls {@code listener} whenever something was printed. */
    OutputCapture(Runnable listener) {
        this.printed = new Printed(listener);
        this.out = new PrintStream(printed, true, StandardCharsets.UTF_8) {
            @Override
            public void print(@Nullable Object value) {
                if (value instanceof TextTable table) {
                    convertText();
                    super.print(String.join(System.lineSeparator(), OutcomeText.lines(table)));
                    blocks.add(table.toPaddedTable());
                    converted = text().length();
                } else {
                    super.print(value);
                }
            }

            @Override
            public void println(@Nullable Object value) {
                print(value);
                println();
            }
        };
    }

    PrintStream out() {
        return out;
    }

    /** Returns the text captured since the last call. */
    String take() {
        return printed.take();
    }

    boolean hasUntaken() {
        return printed.taken < printed.size();
    }

    private String text() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    /** Returns the output captured so far as blocks of a page. */
    List<Block> blocks() {
        convertText();
        return List.copyOf(blocks);
    }

    private void convertText() {
        String text = text();
        for (String part : Splitter.onPattern("(\\r?\\n){2,}").split(text.substring(converted))) {
            String paragraph = part.lines().dropWhile(String::isBlank).collect(Collectors.joining("\n"));
            if (!paragraph.isEmpty()) {
                // columns that an experiment aligned by itself need a fixed-width font
                boolean isAligned = paragraph.contains("  ") || paragraph.contains("\t");
                blocks.add(isAligned ? new Preformatted("", paragraph) : new Prose(paragraph));
            }
        }
        converted = text.length();
    }
}
