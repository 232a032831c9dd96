package dev.lockstep.page;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.HorizontalAlign;
import dev.lockstep.node.Internal;
import java.util.List;
import java.util.Map;

/** Renders blocks as plain text. Charts have no text form. */
@Internal
public final class TextWriter {

    /** Cells wrap at this width unless their column has its own limit. */
    private static final int MAX_COLUMN_WIDTH = 100;

    /** Only the rule below the headers is drawn. */
    private static final Character[] BORDERS = {
        null, null, null, null, null, null, null, null, '─', null, null, null, null, null, null, null, null, null, null,
        null, null, null, null, null, null, null, null, null, null
    };

    private TextWriter() {}

    /** The lines of a block. */
    public static List<String> lines(Block block) {
        String text = "";
        if (block instanceof Prose prose) {
            text = prose.text();
        } else if (block instanceof Verdict verdict) {
            text = verdict.text();
        } else if (block instanceof Preformatted preformatted) {
            text = preformatted.text();
        } else if (block instanceof Table table) {
            text = write(table, Map.of());
        }
        return text.lines().toList();
    }

    /**
     * A table with text aligned to the left and numbers to the right.
     *
     * @param maxWidths the widths at which cells wrap, by column index
     */
    public static String write(Table table, Map<Integer, Integer> maxWidths) {
        var columns = new com.github.freva.asciitable.Column[table.columns().size()];
        for (int i = 0; i < columns.length; i++) {
            Column column = table.columns().get(i);
            HorizontalAlign align = column.isFigures() ? HorizontalAlign.RIGHT : HorizontalAlign.LEFT;
            columns[i] = new com.github.freva.asciitable.Column()
                    .header(column.header())
                    .headerAlign(align)
                    .dataAlign(align)
                    .maxWidth(maxWidths.getOrDefault(i, MAX_COLUMN_WIDTH));
        }
        String[][] cells = table.rows().stream()
                .map(row -> row.stream().map(Cell::text).toArray(String[]::new))
                .toArray(String[][]::new);
        return columns.length == 0 ? "" : AsciiTable.getTable(BORDERS, columns, cells);
    }
}
