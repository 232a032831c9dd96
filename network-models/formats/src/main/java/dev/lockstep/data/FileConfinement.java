package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Confines the files of a scenario from an untrusted source, such as a web page, to one directory. {@link TextFiles} and
 * {@link ClassPathEntries} enforce it, and an architecture rule keeps other classes from opening a scenario's files.
 */
@Internal
public final class FileConfinement {
    /** The reference is cleared when the action ends, because a pooled thread that inherited it may live longer. */
    private static final ThreadLocal<@Nullable AtomicReference<@Nullable Path>> SCOPE = new InheritableThreadLocal<>();

    private FileConfinement() {}

    /**
     * Runs an action that may use only the files below a directory, and no Maven coordinates. Anything else throws
     * {@link InvalidInputException}, also on the threads that the action starts.
     */
    public static <T> T call(Path directory, Supplier<T> action) {
        AtomicReference<@Nullable Path> outer = SCOPE.get();
        AtomicReference<@Nullable Path> scope = new AtomicReference<>(directory);
        SCOPE.set(scope);
        try {
            return action.get();
        } finally {
            scope.set(null);
            SCOPE.set(outer);
        }
    }

    /** Like {@link #call}, for an action without a result. */
    public static void run(Path directory, Runnable action) {
        call(directory, () -> {
            action.run();
            return true;
        });
    }

    private static @Nullable Path directory() {
        AtomicReference<@Nullable Path> scope = SCOPE.get();
        return scope == null ? null : scope.get();
    }

    static boolean isActive() {
        return directory() != null;
    }

    /** Rejects a path that leads out of the directory, whether or not the file exists. */
    static void requireInside(String field, String path) {
        Path directory = directory();
        try {
            if (directory != null && !real(Path.of(path).toAbsolutePath()).startsWith(directory.toRealPath())) {
                throw new InvalidInputException(
                        field + "=" + path + " must be a file inside " + directory.toAbsolutePath());
            }
        } catch (IOException e) {
            throw new InvalidInputException(field + "=" + path + " must be a readable file", e);
        }
    }

    /** Rejects a jar or class directory from which a class loader could leave the directory, by a link or a manifest. */
    public static void requireClassesInside(String field, Path location) {
        if (isActive()) {
            requireClassesInside(field, location, new LinkedHashSet<>());
        }
    }

    private static void requireClassesInside(String field, Path location, Set<Path> visited) {
        requireInside(field, location.toString());
        for (Path next : referencesOf(field, location)) {
            if (Files.exists(next) && visited.add(next)) {
                requireClassesInside(field, next, visited);
            }
        }
    }

    private static List<Path> referencesOf(String field, Path location) {
        try {
            if (!Files.isDirectory(location)) {
                return ClassFiles.manifestClassPath(location);
            }
            try (Stream<Path> files = Files.walk(location.toRealPath())) {
                return files.filter(Files::isSymbolicLink).toList();
            }
        } catch (IOException | UncheckedIOException e) {
            throw new InvalidInputException(
                    field + "=" + location + " must be a readable directory, or a jar whose Class-Path lists files", e);
        }
    }

    /** Resolves the symbolic links in the part of an absolute path that exists. */
    private static Path real(Path file) throws IOException {
        Path existing = file;
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return existing.toRealPath().resolve(existing.relativize(file)).normalize();
    }
}
