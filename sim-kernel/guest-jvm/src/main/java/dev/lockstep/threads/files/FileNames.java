package dev.lockstep.threads.files;

import java.io.File;
import org.jspecify.annotations.Nullable;

/** Gives a guest's {@link File} the syntax of the node's file system. On Windows, that class turns every slash into a backslash. */
public final class FileNames {

    public static final boolean IS_WINDOWS_HOST = File.separatorChar == '\\';

    private FileNames() {}

    /** Replaces {@link File#getPath}. */
    public static String of(File file) {
        return file.getPath().replace(File.separatorChar, '/');
    }

    /** Converts a path that a file has returned. */
    public static @Nullable String withSlashes(@Nullable String path) {
        return path == null ? null : path.replace(File.separatorChar, '/');
    }

    /** Replaces {@link File#isAbsolute}. */
    public static boolean isAbsolute(File file) {
        return of(file).startsWith("/");
    }

    /** Returns the value of a static field of {@link File}. */
    public static Object separator(String field) {
        char separator = field.startsWith("path") ? ':' : '/';
        return field.endsWith("Char") ? Integer.valueOf(separator) : String.valueOf(separator);
    }
}
