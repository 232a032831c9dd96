package dev.lockstep.data;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.ObjectReader;
import tools.jackson.dataformat.csv.CsvFactory;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;

/** Iterates over the rows of a CSV text, skipping empty rows and comment lines that start with #. */
final class CsvRowReader implements Iterator<Table.Row> {

    private static final ObjectReader READER = new CsvMapper(CsvFactory.builder()
                    .enable(CsvReadFeature.WRAP_AS_ARRAY)
                    .enable(CsvReadFeature.ALLOW_COMMENTS)
                    .enable(CsvReadFeature.SKIP_EMPTY_LINES)
                    .enable(CsvReadFeature.TRIM_SPACES)
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(Integer.MAX_VALUE)
                            .build())
                    .build())
            .reader();

    private final NamedText text;
    private final JsonParser parser;
    private Table.@Nullable Row next;
    private int lastLine;

    CsvRowReader(NamedText text, char separator) {
        this.text = text;
        parser = READER.with(CsvSchema.emptySchema().withColumnSeparator(separator))
                .createParser(text.text());
        // Consume the start of the array that wraps all rows.
        parser.nextToken();
        next = read();
    }

    @Override
    public boolean hasNext() {
        return next != null;
    }

    @Override
    public Table.Row next() {
        Table.Row row = next;
        if (row == null) {
            throw new NoSuchElementException();
        }
        next = read();
        return row;
    }

    private Table.@Nullable Row read() {
        try {
            while (parser.nextToken() == JsonToken.START_ARRAY) {
                Table.Row row = readRow();
                boolean isComment = row.cells().get(0).startsWith("#")
                        && isEmptyFrom(row.cells(), 1)
                        && row.cells().size() > 1;
                if (!isComment && !isEmptyFrom(row.cells(), 0)) {
                    return row;
                }
            }
            return null;
        } catch (JacksonException e) {
            boolean isOpen = e.getOriginalMessage().startsWith("Missing closing quote");
            int line = isOpen ? lastLine + 1 : e.getLocation().getLineNr();
            throw text.invalid(
                    line,
                    isOpen
                            ? "or a later line opens a quote that is never closed"
                            : "must have a separator directly after a closing quote");
        }
    }

    private Table.Row readRow() {
        List<String> cells = new ArrayList<>();
        int line = 0;
        while (parser.nextToken() == JsonToken.VALUE_STRING) {
            if (line == 0) {
                line = parser.currentTokenLocation().getLineNr();
            }
            cells.add(strip(parser.getString()));
        }
        lastLine = line;
        return new Table.Row(line, cells);
    }

    private static boolean isEmptyFrom(List<String> cells, int from) {
        for (int i = from; i < cells.size(); i++) {
            if (!cells.get(i).isEmpty()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Strips surrounding whitespace, including non-breaking spaces, and normalizes to NFC, so that names compare equal
     * regardless of the program that saved them.
     */
    private static String strip(String cell) {
        int from = 0;
        int to = cell.length();
        while (from < to && isBlank(cell.charAt(from))) {
            from++;
        }
        while (from < to && isBlank(cell.charAt(to - 1))) {
            to--;
        }
        return Normalizer.normalize(cell.substring(from, to), Normalizer.Form.NFC);
    }

    private static boolean isBlank(char character) {
        return character <= ' ' || character == '\uFEFF' || character == '\u200B' || Character.isSpaceChar(character);
    }
}
