package dev.lockstep.history;

import com.google.common.base.Throwables;
import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import org.jspecify.annotations.Nullable;

/** DuckDB's native library, which its driver unpacks into the temporary directory and loads from there. */
@Internal
public final class DuckDbLibrary {

    /** The JVM initializes a class only once, and later attempts do not always report why it failed. */
    private static final @Nullable LinkageError FAILURE = load();

    private DuckDbLibrary() {}

    /**
     * Loads the library.
     *
     * @throws InvalidInputException with the cause and the remedy, if it cannot be loaded
     */
    public static void require() {
        if (FAILURE != null) {
            throw new InvalidInputException("DuckDB's native library cannot be loaded ("
                    + Throwables.getRootCause(FAILURE) + "). It is unpacked into "
                    + System.getProperty("java.io.tmpdir")
                    + ", which must exist, be writable, have free space and not be mounted noexec: choose another"
                    + " directory with LOCKSTEP_JAVA_OPTS=-Djava.io.tmpdir=DIR");
        }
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
