package dev.lockstep.history;

import com.google.common.base.Throwables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** DuckDB's native library, which its driver unpacks into the temporary directory and loads from there. */
@Internal
public final class DuckDbLibrary {

    private static final String PLATFORM = platform(System.getProperty("os.name"), System.getProperty("os.arch"));

    /** Checked first, because the driver prints a stack trace if the library is missing. */
    private static final boolean IS_BUNDLED =
            DuckDbLibrary.class.getClassLoader().getResource("libduckdb_java.so_" + PLATFORM) != null;

    /** The JVM initializes a class only once, and later attempts do not always report why it failed. */
    private static final @Nullable LinkageError FAILURE = IS_BUNDLED ? load() : null;

    private DuckDbLibrary() {}

    /**
     * Loads the library.
     *
     * @throws InvalidInputException with the cause and the remedy, if it cannot be loaded
     */
    public static void require() {
        if (!IS_BUNDLED) {
            throw new InvalidInputException(
                    "this build of Lockstep has no DuckDB for " + PLATFORM
                            + ": use a release, or build the source for all of DuckDB's platforms with mvn package -DskipTests \"-Dduckdb.classifier=\"");
        }
        if (FAILURE != null) {
            throw new InvalidInputException("DuckDB's native library cannot be loaded ("
                    + Throwables.getRootCause(FAILURE) + "). It is unpacked into "
                    + System.getProperty("java.io.tmpdir")
                    + ", which must exist, be writable, have free space and not be mounted noexec: choose another"
                    + " directory with LOCKSTEP_JAVA_OPTS=-Djava.io.tmpdir=DIR");
        }
    }

    /** Returns the driver's name for a platform. */
    static String platform(String system, String architecture) {
        String name = system.toLowerCase(Locale.ROOT).replaceFirst(" .*", "");
        return name.equals("mac")
                ? "osx_universal"
                : name + "_" + architecture.replace("x86_64", "amd64").replace("aarch64", "arm64");
    }

    private static @Nullable LinkageError load() {
        try {
            Class.forName("org.duckdb.DuckDBNative");
            return null;
        } catch (LinkageError e) {
            return e;
        } catch (ClassNotFoundException e) {
            return new NoClassDefFoundError(e.getMessage());
        }
    }
}
