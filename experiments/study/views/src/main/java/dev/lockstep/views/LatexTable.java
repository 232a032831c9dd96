package dev.lockstep.views;

import com.google.common.collect.Lists;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Column;
import dev.lockstep.page.Table;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes a {@code tabular} in ASCII that needs no package. */
final class LatexTable {
    /** The widths of a column and of the page of a two-column paper, in points. */
    private static final double COLUMN = 240;

    private static final double PAGE = 500;

    /** LaTeX's default space on each side of a cell. */
    private static final int PADDING = 6;

    private static final int NARROW_PADDING = 3;

    /** The widths of text in {@code \small} and {@code \footnotesize}, relative to 10 points. */
    private static final double SMALL = 0.925;

    private static final double FOOTNOTE = 0.85;

    /** A heading may break after a space or a dot in a path, but not within its unit. */
    private static final Pattern BREAK_OF_HEADING = Pattern.compile("(?<= |\\.(?=\\p{L}))(?![^(]*\\))");

    private static final Pattern BREAK_OF_LEGEND = Pattern.compile("(?<= )");

    /** Combining accents, and at the same index the command of each in LaTeX. */
    private static final String ACCENTS = "\u0300\u0301\u0302\u0303\u0304\u0306\u0307\u0308\u030a\u030b\u030c\u0327";

    private static final String ACCENT_COMMANDS = "`'^~=u.\"rHvc";

    private LatexTable() {}

    /**
     * The problems are a part of the {@code tabular}, so that they cannot be lost, and the notes are comments before it. The table
     * is fitted to a column if that is possible, and otherwise to the page: its headings take as few rows as they can, and if it is still
     * too wide, it has less padding, and then a smaller font.
     */
    static String of(Table table, List<String> problems, List<String> notes) {
        int columns = table.columns().size();
        List<List<String>> rows = Lists.transform(table.rows(), row -> Lists.transform(row, Cell::text));
        List<String> headers = Lists.transform(table.columns(), Column::header);
        double[] widths = IntStream.range(0, columns)
                .mapToDouble(i -> widest(Lists.transform(rows, row -> row.get(i))))
                .toArray();
        double target =
                width(stacked(headers, widths, 0), widths) + 2 * NARROW_PADDING * columns <= COLUMN ? COLUMN : PAGE;
        List<List<String>> headings = IntStream.iterate((int) target, room -> room > 0, room -> room - PADDING)
                .mapToObj(room -> stacked(headers, widths, room))
                .filter(lines -> width(lines, widths) + 2 * PADDING * columns <= target)
                .findFirst()
                .orElseGet(() -> stacked(headers, widths, 0));
        double text = width(headings, widths);
        List<String> lines = new ArrayList<>();
        lines.add("\\begin{tabular}{"
                + String.join("", Lists.transform(table.columns(), column -> column.isFigures() ? "r" : "l")) + "}");
        lines.add("\\hline");
        int height = headings.stream().mapToInt(List::size).max().orElse(1);
        for (int above = height; above > 0; above--) {
            int left = above;
            lines.add(row(Lists.transform(headings, one -> left > one.size() ? "" : one.get(one.size() - left))));
        }
        lines.add("\\hline");
        rows.forEach(row -> lines.add(row(row)));
        lines.add("\\hline");
        double room = (Math.clamp(text, COLUMN, PAGE) - 2 * PADDING) / FOOTNOTE;
        for (String problem : problems) {
            for (String line : wrapped(problem.replace('\n', ' '), BREAK_OF_LEGEND, room)) {
                lines.add("\\multicolumn{" + columns + "}{l}{\\footnotesize " + escaped(line) + "} \\\\");
            }
        }
        lines.add("\\end{tabular}");
        String comments =
                notes.stream().map(note -> "% " + escaped(note) + "\n").collect(Collectors.joining());
        return comments + fitted(String.join("\n", lines), text, columns, target) + "\n";
    }

    private static String fitted(String tabular, double text, int columns, double target) {
        if (text + 2 * PADDING * columns <= target) {
            return tabular;
        }
        double room = target - 2 * NARROW_PADDING * columns;
        String font = text <= room ? "" : SMALL * text <= room ? "\\small" : "\\footnotesize";
        return "{" + font + "\\setlength{\\tabcolsep}{" + NARROW_PADDING + "pt}%\n" + tabular + "}";
    }

    /** Breaks each heading into lines that are no wider than the room, or than the cells below it. */
    private static List<List<String>> stacked(List<String> headers, double[] cells, double room) {
        return IntStream.range(0, cells.length)
                .mapToObj(i -> wrapped(headers.get(i), BREAK_OF_HEADING, Math.max(room, cells[i])))
                .toList();
    }

    /** Breaks a text into lines that are no wider than the room, or than its widest word. */
    private static List<String> wrapped(String text, Pattern breaks, double room) {
        List<String> words = List.of(breaks.split(text, -1));
        double limit = Math.max(room, widest(Lists.transform(words, String::strip)));
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String word : words) {
            if (!line.isBlank() && width((line + word).strip()) > limit) {
                lines.add(line.strip());
                line = word;
            } else {
                line = line.concat(word);
            }
        }
        lines.add(line.strip());
        return lines;
    }

    private static double width(List<List<String>> headings, double[] cells) {
        return IntStream.range(0, cells.length)
                .mapToDouble(i -> Math.max(cells[i], widest(headings.get(i))))
                .sum();
    }

    private static double widest(List<String> texts) {
        return texts.stream().mapToDouble(LatexTable::width).max().orElse(0);
    }

    /** Estimates the width in Computer Modern of 10 points, which is wider than Times. */
    private static double width(String text) {
        return text.chars()
                .mapToDouble(sign -> switch (sign) {
                    case '.', ',', ':', ';', 'i', 'l' -> 2.8;
                    case ' ', '-', 'f', 'j' -> 3.4;
                    case '(', ')', 'r', 's', 't' -> 4;
                    case '±', '%', '=', '+', 'm', 'w' -> 8.2;
                    default -> Character.isDigit(sign) ? 5 : Character.isUpperCase(sign) ? 7.3 : 5.2;
                })
                .sum();
    }

    /** The braces keep a leading bracket or star from becoming an argument of the previous line break. */
    private static String row(List<String> cells) {
        return String.join(" & ", Lists.transform(cells, LatexTable::escaped)).replaceFirst("^ *[\\[*]", "{}$0")
                + " \\\\";
    }

    private static String escaped(String text) {
        StringBuilder result = new StringBuilder();
        int previous = ' ';
        for (int next :
                Normalizer.normalize(text, Normalizer.Form.NFC).codePoints().toArray()) {
            // two hyphens or apostrophes would become one sign
            result.append(next == previous && (next == '-' || next == '\'') ? "{}" : "");
            result.append(escaped(next));
            previous = next;
        }
        return result.toString();
    }

    private static String escaped(int sign) {
        String text = Character.toString(sign);
        return switch (sign) {
            case '&', '%', '$', '#', '_', '{', '}' -> "\\" + text;
            case '<', '>', '|' -> "$" + text + "$";
            case '~', '^', '`' -> "\\" + text + "{}";
            case '"' -> "\\texttt{\"}";
            case '\\' -> "$\\backslash$";
            case '±' -> "$\\pm$";
            case 'µ', 'μ' -> "$\\mu$";
            case '×' -> "$\\times$";
            case '·' -> "$\\cdot$";
            case '≤' -> "$\\leq$";
            case '≥' -> "$\\geq$";
            case '≈' -> "$\\approx$";
            case '→' -> "$\\rightarrow$";
            case '∞' -> "$\\infty$";
            case '−' -> "$-$";
            case '²' -> "$^2$";
            case '³' -> "$^3$";
            case '–' -> "--";
            case '—' -> "---";
            case '…' -> "\\ldots{}";
            case 'ß' -> "\\ss{}";
            case 'ø' -> "\\o{}";
            default -> Character.isWhitespace(sign) || Character.isSpaceChar(sign) ? " " : other(sign);
        };
    }

    /** A character that the default fonts lack would stop pdflatex, so it appears as its code. */
    private static String other(int sign) {
        String parts = Normalizer.normalize(Character.toString(sign), Normalizer.Form.NFD);
        int accent = parts.length() == 2 && parts.charAt(0) <= 'z' ? ACCENTS.indexOf(parts.charAt(1)) : -1;
        if (accent >= 0) {
            return "\\" + ACCENT_COMMANDS.charAt(accent) + "{" + parts.charAt(0) + "}";
        }
        return sign >= ' ' && sign <= '~' ? parts : String.format(Locale.ROOT, "[U+%04X]", sign);
    }
}
