package dev.lockstep.sweep;

import com.google.common.base.Splitter;
import dev.lockstep.check.FailedCode;
import dev.lockstep.data.InvalidInputException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.MappingIterator;
import tools.jackson.dataformat.csv.CsvMapper;
import tools.jackson.dataformat.csv.CsvReadFeature;

/** Parses {@code runs.csv} in the format of {@link RunsCsvRow}. */
final class RunTable {

    private static final CsvMapper MAPPER =
            CsvMapper.builder().enable(CsvReadFeature.WRAP_AS_ARRAY).build();
    private static final String CELL = "cell";

    private final Path file;
    private final List<Axis> axes;
    private final List<String> columns;

    private RunTable(Path file, List<Axis> axes, List<String> columns) {
        this.file = file;
        this.axes = axes;
        this.columns = columns;
        List<String> required = new ArrayList<>(RunsCsvRow.PROVENANCE);
        required.add(CELL);
        axes.forEach(axis -> required.add(axis.path()));
        for (String name : required) {
            if (!columns.contains(name)) {
                throw refused(1, "must have a column " + name);
            }
        }
    }

    /**
     * Reads all runs from a file that has one line per row.
     *
     * @throws InvalidInputException with the file name and line number, if a row cannot be read
     */
    static List<StoredRun> read(Path file, List<Axis> axes) {
        List<StoredRun> runs = new ArrayList<>();
        int line = 1;
        try (MappingIterator<String[]> rows = MAPPER.readerFor(String[].class).readValues(file.toFile())) {
            if (!rows.hasNext()) {
                throw new InvalidInputException("file=" + file + " must have a header row, but is empty");
            }
            RunTable table = new RunTable(
                    file, axes, Stream.of(rows.next()).map(CsvCells::decode).toList());
            while (rows.hasNext()) {
                line++;
                runs.add(table.run(line, rows.next()));
            }
        } catch (JacksonException e) {
            throw new InvalidInputException(
                    "file=" + file + " line " + (line + 1) + " cannot be read: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                    e);
        }
        return runs;
    }

    private StoredRun run(int line, String[] cells) {
        if (cells.length != columns.size()) {
            throw refused(line, "must have " + columns.size() + " values, but has " + cells.length);
        }
        Map<String, String> row = new LinkedHashMap<>();
        for (int i = 0; i < cells.length; i++) {
            row.put(columns.get(i), CsvCells.decode(cells[i]));
        }
        Map<String, String> parameters = new LinkedHashMap<>();
        axes.forEach(axis -> parameters.put(axis.path(), row.remove(axis.path())));
        Map<String, Double> metrics = new LinkedHashMap<>();
        row.forEach((name, value) -> {
            if (!name.equals(CELL)
                    && !RunsCsvRow.PROVENANCE.contains(name)
                    && !RunsCsvRow.ANNOTATIONS.contains(name)
                    && !value.isEmpty()) {
                metrics.put(name, number(line, name, value));
            }
        });
        return new StoredRun(
                parameters,
                seed(line, row),
                text(row, "lockstepVersion"),
                text(row, "scenarioHash"),
                text(row, "fingerprint"),
                text(row, "violation").isEmpty(),
                metrics,
                names(row, RunsCsvRow.UNDECIDED),
                names(row, RunsCsvRow.LOWER_BOUNDS),
                intervalRisks(line, row),
                text(row, "violation").equals(FailedCode.OBSERVER));
    }

    private static List<String> names(Map<String, String> row, String column) {
        return Splitter.on(' ').omitEmptyStrings().splitToList(text(row, column));
    }

    private String intervalRisks(int line, Map<String, String> row) {
        String value = text(row, RunsCsvRow.INTERVAL_RISKS);
        try {
            return IntervalRisks.parse(value).text();
        } catch (NumberFormatException e) {
            throw refused(line, RunsCsvRow.INTERVAL_RISKS + "=" + value + " must have a number after each colon");
        }
    }

    private static String text(Map<String, String> row, String column) {
        return row.getOrDefault(column, "");
    }

    private double number(int line, String name, String value) {
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw refused(line, name + "=" + value + " must be a number");
        }
    }

    private long seed(int line, Map<String, String> row) {
        String value = text(row, "seed");
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw refused(line, "seed=" + value + " must be an integer");
        }
    }

    private InvalidInputException refused(int line, String problem) {
        return new InvalidInputException("file=" + file + " line " + line + ": " + problem);
    }
}
