package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads the files that a scenario refers to. They are loaded before the run, because a run performs no file I/O.
 * A file is UTF-8, or UTF-16 with a byte-order mark, and may be gzipped.
 */
public final class TextFiles {

    private static final ScopedValue<Consumer<String>> ON_READ = ScopedValue.newInstance();

    private static final ThreadLocal<@Nullable Consumer<Path>> ON_LOOKUP = new ThreadLocal<>();

    private TextFiles() {}

    /**
     * Runs {@code reading}, and notifies the listener before this thread reads or looks for a file, even a missing one.
     * These are the files on which the result depends.
     */
    @Internal
    public static <T> T tracking(Consumer<Path> listener, Supplier<T> reading) {
        Runnable stop = startTracking(listener);
        try {
            return reading.get();
        } finally {
            stop.run();
        }
    }

    /** Adds a listener to those of {@link #tracking}, and returns the action that removes it. */
    @Internal
    public static Runnable startTracking(Consumer<Path> listener) {
        Consumer<Path> outer = ON_LOOKUP.get();
        ON_LOOKUP.set(outer == null ? listener : outer.andThen(listener));
        return () -> ON_LOOKUP.set(outer);
    }

    /** Returns whether an input file exists. Unlike {@link Files#exists}, this is visible to {@link #tracking}. */
    @Internal
    public static boolean exists(Path file) {
        track(file);
        return Files.exists(file);
    }

    private static void track(Path file) {
        Consumer<Path> listener = ON_LOOKUP.get();
        if (listener != null) {
            listener.accept(file);
        }
    }

    /** Runs {@code reading}, and notifies the listener of each file that it reads on this thread. */
    @Internal
    public static <T> T observing(Consumer<String> listener, Supplier<T> reading) {
        return ScopedValue.where(ON_READ, listener).call(reading::get);
    }

    /**
     * Reads a text file.
     *
     * @param field the field that names the file, for error messages
     * @param path the file, relative to the working directory
     * @throws InvalidInputException if the file cannot be read
     */
    public static String read(String field, String path) {
        try {
            FileConfinement.requireInside(field, path);
            Path file = Path.of(path);
            track(file);
            if (ON_READ.isBound() && Files.isRegularFile(file)) {
                ON_READ.get().accept(path);
            }
            String place = field + "=" + path;
            String text =
                    decode(place, Gzip.open(place, HeapLimit.readAllBytes(field, file), TextLimits.maxBytes(field)));
            InputFiles.add(field, file, text);
            return text;
        } catch (IOException | InvalidPathException e) {
            throw new InvalidInputException(field + "=" + path + " must be a readable file" + why(path), e);
        }
    }

    /**
     * Decodes and closes a user's file, and removes its byte-order mark. No encoding is guessed: a wrong guess can turn two different
     * values into the same one.
     *
     * @param place the file as {@code name=value}, for error messages
     * @throws InvalidInputException if the bytes are not text in a supported encoding
     */
    @Internal
    public static String decode(String place, InputStream bytes) throws IOException {
        String problem = place + " must be UTF-8 text: save it as UTF-8, or a spreadsheet as CSV UTF-8";
        StringWriter decoded = new StringWriter();
        try (Reader reader = new UnicodeReader(bytes)) {
            reader.transferTo(decoded);
        } catch (CharacterCodingException e) {
            throw new InvalidInputException(problem, e);
        }
        String text = decoded.toString();
        // UTF-16 without a mark can be valid UTF-8, with a NUL in every second place
        if (text.indexOf('\0') >= 0) {
            throw new InvalidInputException(problem + ". It contains NUL bytes");
        }
        // each of several joined files brings its own mark
        return text.replace("\n\uFEFF", "\n");
    }

    /**
     * Returns the contents of a field that accepts either inline text or a file name.
     *
     * @param field the field, for error messages
     * @param linesOrPath a multi-line string, or a path relative to the working directory
     * @param source the source name to use for inline text
     * @throws InvalidInputException if the file cannot be read
     */
    @Internal
    public static NamedText linesOrFile(String field, String linesOrPath, String source) {
        return isLines(linesOrPath)
                ? new NamedText(source, linesOrPath)
                : new NamedText(linesOrPath, read(field, linesOrPath));
    }

    /** Returns whether a string is inline text rather than a file name. */
    static boolean isLines(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }

    private static String why(String path) {
        try {
            Path file = Path.of(path);
            if (Files.isDirectory(file)) {
                return ", but is a directory";
            }
            boolean isElsewhere = !file.isAbsolute() && !Files.exists(file);
            return isElsewhere ? ", but was not found in the working directory, " + workingDirectory() : "";
        } catch (InvalidPathException e) {
            return "";
        }
    }

    /** Returns the working directory. */
    static Path workingDirectory() {
        return Path.of("").toAbsolutePath();
    }
}
