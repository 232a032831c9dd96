package dev.lockstep.history;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.sweep.CsvCells;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.function.Function;

/** Converts CSV to Parquet, which has typed columns and is faster to read. */
@Internal
public final class ParquetFile {

    private ParquetFile() {}

    /**
     * Writes the rows of a CSV file to a Parquet file in the same order. The output is byte-for-byte reproducible.
     *
     * @param types maps a column name to its SQL type
     * @throws InvalidInputException if the file cannot be written, or a value does not match its column's type
     */
    public static void write(Path csv, Function<String, String> types, Path parquet) {
        DuckDbLibrary.require();
        if (!DuckDbPaths.needsGlob(csv)) {
            convert(csv, types, parquet);
            return;
        }
        try {
            Path copy = Files.createTempFile("lockstep-sweep", ".csv");
            try {
                convert(Files.copy(csv, copy, StandardCopyOption.REPLACE_EXISTING), types, parquet);
            } finally {
                Files.deleteIfExists(copy);
            }
        } catch (IOException e) {
            throw new InvalidInputException("file=" + parquet + " cannot be written: " + e.getMessage(), e);
        }
    }

    private static void convert(Path csv, Function<String, String> types, Path parquet) {
        Properties properties = new Properties();
        // multiple threads would reorder the row groups
        properties.setProperty("threads", "1");
        properties.setProperty("autoinstall_known_extensions", "false");
        properties.setProperty("autoload_known_extensions", "false");
        String rows = "read_csv(" + DuckDbPaths.source(csv)
                + ", header = true, all_varchar = true, delim = ',', quote = '\"'," + " escape = '\"', nullstr = '')";
        AtomicFiles.write(parquet, channel -> {
            Path written = Files.createTempFile("lockstep-sweep", ".parquet");
            try (Connection connection = DriverManager.getConnection("jdbc:duckdb:", properties);
                    Statement statement = connection.createStatement()) {
                List<String> columns = new ArrayList<>();
                try (ResultSet described = statement.executeQuery("DESCRIBE FROM " + rows)) {
                    while (described.next()) {
                        String name = described.getString(1);
                        String quoted = "\"" + name.replace("\"", "\"\"") + "\"";
                        String decoded = "regexp_replace(" + quoted + ", '" + CsvCells.ESCAPED_START.replace("'", "''")
                                + "', '\\1')";
                        columns.add("CAST(" + decoded + " AS " + types.apply(name) + ") AS " + quoted);
                    }
                }
                statement.execute("COPY (SELECT " + String.join(", ", columns) + " FROM " + rows + ") TO "
                        + DuckDbPaths.literal(written) + " (FORMAT parquet)");
                Files.copy(written, Channels.newOutputStream(channel));
            } catch (SQLException e) {
                throw new InvalidInputException("file=" + parquet + " cannot be written: " + e.getMessage(), e);
            } finally {
                Files.delete(written);
            }
        });
    }
}
