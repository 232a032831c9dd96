package dev.lockstep.data;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes comments from rows whose first cell starts with {@code #}, such as the key {@code #1001}.
 *
 * @param text the table, with the first cell of each such row quoted
 * @param notes how ambiguous lines were interpreted
 */
record HashLines(NamedText text, List<String> notes) {

    /**
     * Classifies the lines below the header.
     *
     * @param hasRowShape whether the cells of a line could form a row
     * @param mayStartWithHash whether the first cell of such a row is valid as written
     */
    static HashLines resolve(
            NamedText text,
            char separator,
            int headerLine,
            Predicate<Table.Row> hasRowShape,
            Predicate<Table.Row> mayStartWithHash) {
        if (text.text().indexOf('#') < 0) {
            return new HashLines(text, List.of());
        }
        List<String> lines = new ArrayList<>(text.text().lines().toList());
        List<Integer> rows = new ArrayList<>();
        List<Integer> comments = new ArrayList<>();
        for (int i = headerLine; i < lines.size(); i++) {
            String line = lines.get(i).stripLeading();
            int end = line.indexOf(separator);
            if (!line.startsWith("#") || end < 0) {
                continue;
            }
            String quoted = '"' + line.substring(0, end).replace("\"", "\"\"") + '"' + line.substring(end);
            Table.Row row = parse(quoted, separator);
            if (row == null || !hasRowShape.test(row)) {
                continue;
            }
            if (line.charAt(1) != ' ' && mayStartWithHash.test(row)) {
                lines.set(i, quoted);
                rows.add(i + 1);
            } else {
                comments.add(i + 1);
            }
        }
        List<String> notes = new ArrayList<>();
        if (!rows.isEmpty()) {
            notes.add(count(rows) + " read as data; put a space after # to make a comment");
        }
        if (!comments.isEmpty()) {
            notes.add(count(comments) + " skipped as commented out; quote the first cell if it is data");
        }
        return new HashLines(rows.isEmpty() ? text : new NamedText(text.source(), String.join("\n", lines)), notes);
    }

    private static Table.@Nullable Row parse(String line, char separator) {
        try {
            CsvRowReader reader = new CsvRowReader(new NamedText("", line), separator);
            return reader.hasNext() ? reader.next() : null;
        } catch (InvalidInputException unbalancedQuote) {
            return null;
        }
    }

    private static String count(List<Integer> lines) {
        return lines.size() == 1
                ? "line " + lines.get(0) + " starts with # and was"
                : lines.size() + " rows that start with #, first on line " + lines.get(0) + ", were";
    }
}
