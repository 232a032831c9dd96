package dev.lockstep.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Passes paths to DuckDB so that it takes them literally. They never go into a JDBC URL, where {@code ;} starts options, and are
 * always absolute, which disables {@code ~}, {@code :memory:} and prefixes such as {@code s3:}.
 */
final class DuckDbPaths {

    private static final Pattern GLOB = Pattern.compile("[*?\\[]");

    private DuckDbPaths() {}

    /** Returns the SQL string literal for a file to attach or write. */
    static String literal(Path file) {
        return "'" + file.toAbsolutePath().toString().replace("'", "''") + "'";
    }

    /**
     * Returns the arguments that make a function such as {@code read_csv} read exactly this file, without deriving
     * columns from its path.
     */
    static String source(Path file) {
        return GLOB.matcher(literal(file)).replaceAll("[$0]") + ", hive_partitioning = false";
    }

    /**
     * Returns whether {@link #source} needs glob matching, which fails below a directory that cannot be listed or has a
     * backslash in its name.
     */
    static boolean needsGlob(Path file) {
        return GLOB.matcher(literal(file)).find();
    }

    /**
     * Returns whether DuckDB can write a database at this path. It names the write-ahead log by inserting {@code .wal}
     * before the first {@code ?}.
     */
    static boolean supportsLog(Path database) throws IOException {
        Path directory = database.toAbsolutePath().getParent();
        return directory == null || !directory.toRealPath().toString().contains("?");
    }
}
