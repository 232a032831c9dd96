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

    /** The SQL string for a file that is attached or written. */
    static String literal(Path file) {
        return "'" + file.toAbsolutePath().toString().replace("'", "''") + "'";
    }

    /** The arguments of a function such as {@code read_csv} that read this file only, and add no columns from its path. */
    static String source(Path file) {
        return GLOB.matcher(literal(file)).replaceAll("[$0]") + ", hive_partitioning = false";
    }

    /** Whether {@link #source} has to match a pattern, which fails below directories that are unlistable or have a backslash. */
    static boolean needsGlob(Path file) {
        return GLOB.matcher(literal(file)).find();
    }

    /** Whether a database here can be changed. DuckDB names its log by inserting {@code .wal} before the first {@code ?}. */
    static boolean supportsLog(Path database) throws IOException {
        Path directory = database.toAbsolutePath().getParent();
        return directory == null || !directory.toRealPath().toString().contains("?");
    }
}
