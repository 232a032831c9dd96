package dev.lockstep.store;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.node.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Saves results before a command replaces them, so that it can be repeated with the same output and lose nothing. */
@Internal
public final class EarlierResults {

    private EarlierResults() {}

    /**
     * Copies the named files of a directory to its first free subdirectory {@code earlier-N}.
     *
     * @return the subdirectory; empty if none of the files exists
     * @throws InvalidInputException if a file cannot be copied, and therefore must not be replaced
     */
    public static Optional<Path> copy(Path directory, List<String> names) {
        List<String> existing = names.stream()
                .filter(name -> Files.isRegularFile(directory.resolve(name)))
                .distinct()
                .toList();
        if (existing.isEmpty()) {
            return Optional.empty();
        }
        Path earlier = Stream.iterate(1, number -> number + 1)
                .map(number -> directory.resolve("earlier-" + number))
                .filter(candidate -> !Files.exists(candidate))
                .findFirst()
                .orElseThrow();
        try {
            AtomicFiles.createDirectories(earlier);
            for (String name : existing) {
                Files.copy(directory.resolve(name), earlier.resolve(name), StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot copy the earlier results to " + earlier + ": " + AtomicFiles.reason(e), e);
        }
        return Optional.of(earlier);
    }

    /** Like {@link #copy(Path, List)}, and reports the subdirectory. */
    public static void copy(Path directory, List<String> names, Consumer<String> notes) {
        copy(directory, names).ifPresent(earlier -> notes.accept("the earlier results are saved in " + earlier));
    }

    /** Writes a text file, after copying one with other content. */
    public static void replace(Path file, String text, Consumer<String> notes) {
        if (!contains(file, text)) {
            copy(file.resolveSibling(""), List.of(String.valueOf(file.getFileName())), notes);
        }
        AtomicFiles.write(file, text);
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.isRegularFile(file) && Files.readString(file).equals(text);
        } catch (IOException unreadable) {
            return false;
        }
    }
}
