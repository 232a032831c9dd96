package dev.lockstep.sweep;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.AtomicFiles;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.dataformat.csv.CsvFactory;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;
import tools.jackson.dataformat.csv.CsvSchema;
import tools.jackson.dataformat.csv.CsvWriteFeature;

/**
 * An append-only CSV file (RFC 4180, with {@code \n} line endings) with one line per row. A row with a new key adds a
 * column at the end.
 */
public final class CsvFile implements AutoCloseable {

    static final ObjectWriter WRITER = CsvMapper.builder(CsvFactory.builder()
                    // Quote only where necessary; by default, Jackson quotes every long string.
                    .enable(CsvWriteFeature.STRICT_CHECK_FOR_QUOTING)
                    // Produces the same digits on every JDK.
                    .enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER)
                    .build())
            .build()
            .writer(CsvSchema.emptySchema().withLineSeparator(""));

    private static final ObjectReader READER =
            CsvMapper.builder().enable(CsvReadFeature.WRAP_AS_ARRAY).build().readerFor(String[].class);

    private final Path file;
    private final Set<String> columns;
    private RowFile rows;

    private CsvFile(Path file, Collection<String> columns, RowFile rows) {
        this.file = file;
        this.columns = new LinkedHashSet<>(columns);
        this.rows = rows;
    }

    /**
     * Creates a file and writes its header.
     *
     * @throws dev.lockstep.data.InvalidInputException if the file exists or cannot be written
     */
    static CsvFile create(Path file, Collection<String> columns) {
        CsvFile csv = new CsvFile(file, columns, RowFile.create(file));
        csv.rows.add(line(csv.columns));
        return csv;
    }

    /**
     * Opens a file that already has a header for appending.
     *
     * @throws dev.lockstep.data.InvalidInputException if the file cannot be read or written
     */
    static CsvFile append(Path file) {
        return new CsvFile(file, header(file), RowFile.append(file));
    }

    /** Returns the names of the columns, or none if the file has no complete line. */
    static List<String> header(Path file) {
        if (LineFiles.count(file, 1) == 0) {
            return List.of();
        }
        try (MappingIterator<String[]> rows = READER.readValues(file.toFile())) {
            return Stream.of(rows.next()).map(CsvCells::decode).toList();
        } catch (JacksonException e) {
            throw new InvalidInputException("file=" + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Appends a row. Missing and null values leave their field empty, and line breaks in values become spaces. */
    void add(Map<String, ? extends @Nullable Object> row) {
        List<String> more = new ArrayList<>(row.keySet());
        more.removeAll(columns);
        if (!more.isEmpty()) {
            widen(more);
        }
        List<@Nullable Object> values = new ArrayList<>();
        columns.forEach(column -> values.add(row.get(column)));
        rows.add(line(values));
    }

    @Override
    public void close() {
        rows.close();
    }

    /**
     * Formats one CSV line, without a terminator. Strings that a spreadsheet would evaluate get a leading apostrophe.
     */
    public static String line(Collection<? extends @Nullable Object> values) {
        List<Object> cells = new ArrayList<>();
        // The writer would omit a null together with its comma.
        values.forEach(value -> cells.add(value == null ? "" : encoded(value)));
        try {
            return WRITER.writeValueAsString(cells);
        } catch (JacksonException e) {
            throw new IllegalStateException("no CSV for " + values, e);
        }
    }

    private static Object encoded(Object value) {
        return value instanceof String text ? CsvCells.encode(text) : value;
    }

    /** Rewrites the file with additional columns. Each row is one line, so appending a comma adds an empty field. */
    private void widen(List<String> more) {
        rows.close();
        columns.addAll(more);
        AtomicFiles.write(file, channel -> {
            try (BufferedReader old = Files.newBufferedReader(file)) {
                old.readLine();
                RowFile.writeFully(channel, line(columns));
                for (String row = old.readLine(); row != null; row = old.readLine()) {
                    RowFile.writeFully(channel, row + ",".repeat(more.size()));
                }
            }
        });
        rows = RowFile.append(file);
    }
}
