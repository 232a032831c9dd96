package dev.lockstep.report;

import dev.lockstep.page.Block;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * One thing that the report of a sweep says behind its table, because somebody asked for it.
 *
 * @param field its name in JSON
 * @param heading its name on a page
 * @param table its figures
 * @param lines what they mean, and what follows from them
 * @param charts what a page shows beside the table
 * @param json the same as a value
 */
record SweepPart(
        String field, String heading, TextTable table, List<String> lines, List<? extends Block> charts, Object json) {

    void print(PrintStream out) {
        out.println();
        out.println(table);
        out.println();
        lines.forEach(out::println);
    }

    Section section() {
        List<Block> blocks = new ArrayList<>(charts);
        blocks.add(table.toTable());
        blocks.add(new Prose(String.join("\n", lines)));
        return new Section(heading, blocks);
    }
}
