package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Files that a scenario names; they are read before a run begins, because a run itself reads none. A text may be in UTF-8,
 * UTF-16, or Windows-1252 where that is sure.
 */
public final class TextFiles {

    /** The folder that this thread may read from, if it may not read everything. */
    private static final ThreadLocal<@Nullable Path> ONLY_BELOW = new ThreadLocal<>();

    private static final ThreadLocal<@Nullable Consumer<String>> ON_READ = new ThreadLocal<>();

    private TextFiles() {}

    /** Runs {@code reading}, and passes the listener the path of each file whose contents it obtains on this thread. */
    @Internal
    public static <T> T observing(Consumer<String> listener, Supplier<T> reading) {
        ON_READ.set(listener);
        try {
            return reading.get();
        } finally {
            ON_READ.remove();
        }
    }

    /**
     * Reads a scenario that comes from elsewhere, such as from a page: it may name files of one folder only.
     *
     * @param folder where files may be, at any depth
     * @param reading what is done meanwhile, on this thread; files elsewhere are an {@link InvalidInputException}
     */
    @Internal
    public static <T> T onlyBelow(Path folder, Supplier<T> reading) {
        ONLY_BELOW.set(folder);
        try {
            return reading.get();
        } finally {
            ONLY_BELOW.remove();
        }
    }

    /**
     * Reads a text.
     *
     * @param field the field that names the file, for messages
     * @param path the file, relative to the working directory
     * @throws InvalidInputException if the file cannot be read
     */
    public static String read(String field, String path) {
        return decode(field, path).text();
    }

    /**
     * What a field has that takes either lines or the name of a file of lines.
     *
     * @param field the field, for messages
     * @param linesOrPath a text of more than one line, or a file, relative to the working directory
     * @param source what to call lines that come from no file
     * @throws InvalidInputException if the file cannot be read
     */
    @Internal
    public static NamedText linesOrFile(String field, String linesOrPath, String source) {
        if (isLines(linesOrPath)) {
            return new NamedText(source, linesOrPath);
        }
        TextEncoding file = decode(field, linesOrPath);
        return new NamedText(file.isUtf8() ? linesOrPath : linesOrPath + " (" + file.name() + ")", file.text());
    }

    /** Whether a text is lines rather than the name of a file. */
    static boolean isLines(String text) {
        return text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0;
    }

    private static TextEncoding decode(String field, String path) {
        try {
            Path folder = ONLY_BELOW.get();
            if (folder != null && !real(Path.of(path)).startsWith(real(folder))) {
                throw new InvalidInputException(
                        field + "=" + path + " must be a file inside " + folder.toAbsolutePath());
            }
            Consumer<String> listener = ON_READ.get();
            if (listener != null && Files.isRegularFile(Path.of(path))) {
                listener.accept(path);
            }
            return TextEncoding.decode(HeapLimit.readAllBytes(field, Path.of(path)));
        } catch (CharacterCodingException e) {
            throw new InvalidInputException(field + "=" + path + " must be UTF-8 text, " + e.getMessage(), e);
        } catch (IOException | InvalidPathException e) {
            throw new InvalidInputException(field + "=" + path + " must be a readable file" + why(path), e);
        }
    }

    private static String why(String path) {
        try {
            Path file = Path.of(path);
            if (Files.isDirectory(file)) {
                return ", but is a directory";
            }
            boolean isElsewhere = !file.isAbsolute() && !Files.exists(file);
            return isElsewhere ? ", but was not found in the working directory, " + workingFolder() : "";
        } catch (InvalidPathException e) {
            return "";
        }
    }

    /** Where a file is once all links are followed. */
    private static Path real(Path file) throws IOException {
        return Files.exists(file) ? file.toRealPath() : file.toAbsolutePath().normalize();
    }

    /** Where relative names begin. */
    static Path workingFolder() {
        return Path.of("").toAbsolutePath();
    }
}
