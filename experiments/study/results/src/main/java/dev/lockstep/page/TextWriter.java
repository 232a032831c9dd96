package dev.lockstep.page;

import com.google.common.base.Strings;
import dev.lockstep.node.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Renders blocks as plain text. Charts and headlines have no text form. */
@Internal
public final class TextWriter {

    /** Cells wrap at this width unless their column has its own limit. */
    private static final int MAX_COLUMN_WIDTH = 100;

    /** A space on each side of a cell. */
    private static final int PADDING = 2;

    private static final int LABEL_WIDTH = 13;

    private TextWriter() {}

    /** Renders a block as lines of text. */
    public static List<String> lines(Block block) {
        String text = "";
        switch (block) {
            case Prose prose -> text = prose.text();
            case Banner verdict -> text = verdict.text();
            case Preformatted preformatted -> text = preformatted.text();
            case Folded folded -> text = String.join("\n", folded.paragraphs());
            case Facts facts -> {
                int width = facts.items().stream()
                        .mapToInt(fact -> facts.alignsAll() ? fact.label().length() + 2 : 0)
                        .reduce(LABEL_WIDTH, Math::max);
                text = facts.items().stream().map(fact -> aligned(fact, width)).collect(Collectors.joining("\n"));
            }
            case Table table -> text = write(table, Map.of());
            case Headlines _, Chart _, HeatMap _, Multiples _ -> {}
        }
        return text.lines().toList();
    }

    private static String aligned(Fact fact, int width) {
        return fact.label().isEmpty()
                ? fact.text()
                : Strings.padEnd(fact.label() + " ", width, ' ') + fact.text().replace("\n", "\n" + " ".repeat(width));
    }

    /**
     * Renders a table with left-aligned text and right-aligned numbers.
     *
     * @param maxWidths the widths at which cells wrap, by column index
     */
    public static String write(Table table, Map<Integer, Integer> maxWidths) {
        List<Column> columns = table.columns();
        if (columns.isEmpty()) {
            return "";
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(columns.stream().map(Column::header).toList());
        table.rows().forEach(row -> rows.add(row.stream().map(Cell::text).toList()));
        int[] widths = IntStream.range(0, columns.size())
                .map(i -> Math.min(longestLine(rows, i), maxWidths.getOrDefault(i, MAX_COLUMN_WIDTH) - PADDING))
                .toArray();
        List<String> lines = new ArrayList<>(rowLines(rows.get(0), columns, widths));
        lines.add("─".repeat(IntStream.of(widths).sum() + PADDING * widths.length));
        rows.stream().skip(1).forEach(row -> lines.addAll(rowLines(row, columns, widths)));
        return String.join(System.lineSeparator(), lines);
    }

    private static int longestLine(List<List<String>> rows, int column) {
        return rows.stream()
                .flatMap(row -> row.get(column).lines())
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    private static List<String> rowLines(List<String> row, List<Column> columns, int[] widths) {
        List<List<String>> cells = IntStream.range(0, widths.length)
                .mapToObj(i -> wrapped(row.get(i), widths[i]))
                .toList();
        int height = cells.stream().mapToInt(List::size).max().orElse(0);
        List<String> lines = new ArrayList<>();
        for (int line = 0; line < height; line++) {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                String part = line < cells.get(i).size() ? cells.get(i).get(line) : "";
                String fill = " ".repeat(Math.max(0, widths[i] - part.length()));
                text.append(' ')
                        .append(columns.get(i).isFigures() ? fill + part : part + fill)
                        .append(' ');
            }
            lines.add(text.toString());
        }
        return lines;
    }

    /**
     * Breaks lines at spaces, or else after a dot between letters, or within a word that is wider than the column. Commons Text cannot
     * prefer one kind of break to another, and would split a path such as {@code network.loss} anywhere.
     */
    private static List<String> wrapped(String text, int width) {
        List<String> lines = new ArrayList<>();
        for (String line : text.split("\r\n?|\n", -1)) {
            int start = 0;
            while (width > 1 && line.length() - start > width) {
                int space = line.lastIndexOf(' ', start + width);
                int dot = line.lastIndexOf('.', start + width - 1);
                int end = space > start
                        ? space
                        : dot > start && Character.isLetter(line.charAt(dot + 1)) ? dot + 1 : start + width;
                if (Character.isLowSurrogate(line.charAt(end))) {
                    end--;
                }
                lines.add(line.substring(start, end));
                start = space > start ? end + 1 : end;
            }
            lines.add(line.substring(start));
        }
        return lines;
    }
}
