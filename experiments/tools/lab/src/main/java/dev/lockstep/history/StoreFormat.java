package dev.lockstep.history;

import com.google.common.io.Resources;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.AtomicFiles;
import dev.lockstep.store.LockstepVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Creates run databases and checks their schema version. No other class knows about versions. */
final class StoreFormat {

    private static final String NAME = "lockstep-history";
    private static final int VERSION = 1;

    private record Found(String name, int version, String lockstepVersion) {}

    private StoreFormat() {}

    /**
     * Creates a database if the file is missing or empty. It is built under a temporary name and renamed atomically.
     *
     * @throws InvalidInputException if it cannot be created
     */
    static void createIfMissing(Path file) {
        Path unfinished = file.resolveSibling(file.getFileName() + ".new");
        try {
            if (Files.exists(file) && Files.size(file) > 0) {
                return;
            }
            Files.deleteIfExists(unfinished);
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + ".new.wal"));
            try (Database database = Database.open(unfinished)) {
                database.inTransaction(() -> {
                    database.execute(sql("schema-" + VERSION + ".sql"));
                    database.execute(
                            "INSERT INTO stored.format VALUES (?, ?, ?)", NAME, VERSION, LockstepVersion.current());
                });
            }
            AtomicFiles.replace(unfinished, file);
            AtomicFiles.syncDirectory(file.toAbsolutePath().resolveSibling("."));
        } catch (IOException e) {
            throw new InvalidInputException("history=" + file + " cannot be created: " + e, e);
        }
    }

    /**
     * Checks that a database has a supported schema, and adds the tables that earlier releases did not have.
     *
     * @param file the database's path, for messages
     * @throws InvalidInputException if it is not a run database, or is from a newer version
     */
    static void requireKnown(Database database, Path file) {
        List<String> tables = database.query(
                row -> row.getString(1),
                "SELECT schema_name || '.' || table_name FROM duckdb_tables() WHERE NOT internal ORDER BY 1");
        if (!tables.contains("stored.format")) {
            throw new InvalidInputException("history=" + file + " must be a Lockstep run database, but is a database "
                    + (tables.isEmpty() ? "without tables" : "with the table " + tables.get(0)));
        }
        List<Found> found = database.query(
                row -> new Found(row.getString(1), row.getInt(2), row.getString(3)),
                "SELECT name, version, lockstep_version FROM stored.format");
        if (found.size() != 1 || !found.get(0).name().equals(NAME)) {
            throw new InvalidInputException("history=" + file + " must be a Lockstep run database, but its format is "
                    + found.stream().map(Found::name).toList());
        }
        Found format = found.get(0);
        if (format.version() > VERSION) {
            throw new InvalidInputException("history=" + file + " has version " + format.version()
                    + ", written by lockstep " + format.lockstepVersion() + "; this release, "
                    + LockstepVersion.current()
                    + ", supports versions up to " + VERSION);
        }
        if (!tables.contains("stored.verdict")) {
            database.inTransaction(() -> database.execute(sql("schema-1-verdicts.sql")));
        }
        if (!tables.contains("stored.page")) {
            database.inTransaction(() -> database.execute(sql("schema-1-pages.sql")));
        }
    }

    private static String sql(String resource) {
        try {
            return Resources.toString(Resources.getResource(StoreFormat.class, resource), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
