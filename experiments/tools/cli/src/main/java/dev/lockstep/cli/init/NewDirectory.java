package dev.lockstep.cli.init;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.store.DirectoryLock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Writes files into a new or empty directory. Either all files are written or none, and no existing file is
 * overwritten.
 */
final class NewDirectory {

    private static final int MAX_LISTED = 3;

    /** The created paths, newest first, so that a directory comes after its contents. */
    private final Deque<Path> created = new ArrayDeque<>();

    private NewDirectory() {}

    /**
     * Writes each file at its relative path.
     *
     * @throws InvalidInputException if the directory is not empty or cannot be written
     */
    static void write(Path directory, Map<String, String> files) {
        NewDirectory writer = new NewDirectory();
        try {
            writer.createDirectories(directory.toAbsolutePath());
            requireEmpty(directory);
            for (Map.Entry<String, String> file : files.entrySet()) {
                writer.createFile(directory.toAbsolutePath().resolve(file.getKey()), file.getValue());
            }
        } catch (IOException e) {
            throw new InvalidInputException(
                    "cannot create a project in " + directory + ": " + reason(e) + "; " + writer.undo(), e);
        }
    }

    private static void requireEmpty(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            List<String> names = entries.map(entry -> entry.getFileName().toString())
                    .filter(name -> !name.equals(DirectoryLock.FILE))
                    .sorted()
                    .toList();
            if (!names.isEmpty()) {
                throw new IOException("the directory must be new or empty, but contains "
                        + String.join(", ", names.subList(0, Math.min(MAX_LISTED, names.size())))
                        + (names.size() > MAX_LISTED ? " and " + (names.size() - MAX_LISTED) + " more" : ""));
            }
        }
    }

    private void createDirectories(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(directory + " exists and is not a directory");
        }
        Path parent = directory.getParent();
        if (parent != null) {
            createDirectories(parent);
        }
        // a path that ends in . or .. exists as soon as its parent does
        if (!Files.isDirectory(directory)) {
            created.push(Files.createDirectory(directory));
        }
    }

    private void createFile(Path file, String content) throws IOException {
        createDirectories(Objects.requireNonNull(file.getParent()));
        created.push(Files.createFile(file));
        Files.writeString(file, content, StandardCharsets.UTF_8);
    }

    /** Deletes the created paths and returns a description of the outcome. */
    private String undo() {
        try {
            for (Path path : created) {
                Files.delete(path);
            }
            return "nothing was written";
        } catch (IOException e) {
            return "removing the incomplete project also failed: " + reason(e);
        }
    }

    /** Describes an I/O error. The message of these exception types is just a path. */
    private static String reason(IOException e) {
        if (e instanceof AccessDeniedException) {
            return "permission denied for " + e.getMessage();
        } else if (e instanceof FileAlreadyExistsException) {
            return e.getMessage() + " already exists";
        }
        return e instanceof NoSuchFileException
                ? e.getMessage() + " cannot be created"
                : String.valueOf(e.getMessage());
    }
}
