package dev.lockstep.threads.loader;

import dev.lockstep.threads.files.GuestFileInputStream;
import dev.lockstep.threads.files.GuestFileOutputStream;
import dev.lockstep.threads.jdk.SystemProperties;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Locale;

/** Supplies the arguments where {@link CallTable} turns a constructor that opens a file into one that takes a stream. */
public final class FileArguments {
    private FileArguments() {}

    public static InputStream input(File file) throws FileNotFoundException {
        return new GuestFileInputStream(file);
    }

    /** Opens a file, given as a {@code File} or by name. */
    public static OutputStream output(Object file) throws FileNotFoundException {
        return new GuestFileOutputStream(file instanceof File given ? given : new File((String) file));
    }

    public static String charset() {
        return SystemProperties.defaultCharset().name();
    }

    public static Locale locale() {
        return SystemProperties.getDefault(Locale.Category.FORMAT);
    }
}
