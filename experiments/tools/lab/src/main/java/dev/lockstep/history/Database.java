package dev.lockstep.history;

import dev.lockstep.data.InvalidInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** A connection to the DuckDB file. SQL exceptions are rethrown as {@code InvalidInputException}. */
final class Database implements AutoCloseable {

    private static final String CATALOG = "history";

    private final Path file;
    private final Connection connection;
    private @Nullable WorkingCopy copy;

    private Database(Path file, Connection connection) {
        this.file = file;
        this.connection = connection;
    }

    /**
     * Opens the file, creating it if necessary.
     *
     * @throws InvalidInputException if it is not a database, or was written by a newer DuckDB
     */
    static Database open(Path file) {
        return open(file, false);
    }

    /**
     * Opens the file read-only, with access to all other files disabled.
     *
     * @throws InvalidInputException as for {@link #open(Path)}
     */
    static Database openReadOnly(Path file) {
        Database database = open(file, true);
        database.execute("SET enable_external_access = false");
        database.execute("SET lock_configuration = true");
        return database;
    }

    /** Returns an appender for bulk inserts into a table, within the current transaction. */
    DuckDBAppender appender(String table) throws SQLException {
        return connection.unwrap(DuckDBConnection.class).createAppender(CATALOG, "stored", table);
    }

    /** Executes a statement. */
    void execute(String sql, @Nullable Object... values) {
        try (PreparedStatement statement = prepare(sql, values)) {
            statement.execute();
            saveCopy();
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Runs a query and returns all rows. */
    <T> List<T> query(RowReader<T> reader, String sql, @Nullable Object... values) {
        List<T> rows = new ArrayList<>();
        forEach(row -> rows.add(reader.read(row)), sql, values);
        return rows;
    }

    /** Runs a query and passes each row to a consumer. */
    void forEach(RowConsumer consumer, String sql, @Nullable Object... values) {
        try (PreparedStatement statement = prepare(sql, values);
                ResultSet row = statement.executeQuery()) {
            while (row.next()) {
                consumer.accept(row);
            }
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Runs a query and streams its column names and rows to a receiver that need not know the schema. */
    void rows(Rows rows, String sql, @Nullable Object... values) {
        try (PreparedStatement statement = prepare(sql, values);
                ResultSet row = statement.executeQuery()) {
            ResultSetMetaData columns = row.getMetaData();
            List<String> names = new ArrayList<>();
            for (int column = 1; column <= columns.getColumnCount(); column++) {
                names.add(columns.getColumnLabel(column));
            }
            rows.columns(names);
            while (row.next()) {
                List<@Nullable Object> cells = new ArrayList<>();
                for (int column = 1; column <= names.size(); column++) {
                    cells.add(Cells.of(row, column));
                }
                rows.row(cells);
            }
            rows.end();
        } catch (SQLException e) {
            throw failed(e);
        }
    }

    /** Runs the work in one transaction, which is rolled back if the work throws. */
    void inTransaction(Work work) {
        try {
            connection.setAutoCommit(false);
            work.run();
            connection.commit();
            connection.setAutoCommit(true);
            saveCopy();
        } catch (SQLException e) {
            rollBack(e);
            throw failed(e);
        } catch (RuntimeException e) {
            rollBack(e);
            throw e;
        }
    }

    /** Rolls back the transaction. Secondary failures are suppressed so that they do not mask the cause. */
    private void rollBack(Exception cause) {
        try {
            connection.rollback();
        } catch (SQLException noneIsActive) {
            cause.addSuppressed(noneIsActive);
        }
        try {
            connection.setAutoCommit(true);
        } catch (SQLException noneIsActive) {
            cause.addSuppressed(noneIsActive);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw failed(e);
        } finally {
            if (copy != null) {
                copy.close();
            }
        }
    }

    /**
     * Saves the working copy, if any. This must follow every commit, because callers then delete the imported spool
     * files.
     */
    private void saveCopy() throws SQLException {
        WorkingCopy changed = copy;
        if (changed != null && connection.getAutoCommit()) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("CHECKPOINT");
            }
            changed.save();
        }
    }

    /** Attaches the file under a fixed name. DuckDB would derive one from the file, and it could clash with a schema. */
    private void attach(boolean isReadOnly) throws SQLException, IOException {
        if (!isReadOnly && !DuckDbPaths.supportsLog(file)) {
            copy = WorkingCopy.of(file);
        }
        Path attached = copy == null ? file : copy.file();
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET temp_directory = " + DuckDbPaths.literal(Path.of(attached + ".tmp")));
            statement.execute("ATTACH " + DuckDbPaths.literal(attached) + " AS " + CATALOG + " (TYPE duckdb"
                    + (isReadOnly ? ", READ_ONLY)" : ")"));
            statement.execute("USE " + CATALOG);
        }
    }

    private static Database open(Path file, boolean isReadOnly) {
        DuckDbLibrary.require();
        Properties properties = new Properties();
        // floating-point sums depend on the number of threads
        properties.setProperty("threads", "1");
        // this file format compresses long strings, which shrinks results to a quarter
        properties.setProperty("storage_compatibility_version", "v1.2.0");
        properties.setProperty("autoinstall_known_extensions", "false");
        properties.setProperty("autoload_known_extensions", "false");
        try {
            Database database = new Database(file, DriverManager.getConnection("jdbc:duckdb:", properties));
            try {
                database.attach(isReadOnly);
                return database;
            } catch (SQLException | IOException e) {
                database.close();
                throw e;
            }
        } catch (SQLException | IOException e) {
            throw new InvalidInputException("history=" + file + " cannot be opened: " + reason(e), e);
        }
    }

    private PreparedStatement prepare(String sql, @Nullable Object... values) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(sql);
        try {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            return statement;
        } catch (SQLException e) {
            statement.close();
            throw e;
        }
    }

    private InvalidInputException failed(SQLException e) {
        return new InvalidInputException("history=" + file + ": " + reason(e), e);
    }

    /** Returns DuckDB's error message without the statement excerpt. */
    private static String reason(Exception e) {
        return String.valueOf(e.getMessage()).split("\\R\\R", 2)[0].replaceAll("\\R", " ");
    }

    /** Maps the current row of a result set to a value. */
    @FunctionalInterface
    interface RowReader<T> {

        T read(ResultSet row) throws SQLException;
    }

    /** Consumes the current row of a result set. */
    @FunctionalInterface
    interface RowConsumer {

        void accept(ResultSet row) throws SQLException;
    }

    /** The body of a transaction. */
    @FunctionalInterface
    interface Work {

        void run() throws SQLException;
    }
}
