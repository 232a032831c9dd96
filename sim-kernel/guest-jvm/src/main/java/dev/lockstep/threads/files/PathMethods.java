package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.attribute.FileAttribute;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes for the {@code java.nio.file} methods that create a path. All other methods reach the node's file system
 * through their path argument.
 */
public final class PathMethods {
    private PathMethods() {}

    @Replaces(FileSystems.class)
    public static FileSystem getDefault() {
        return NodeFiles.current();
    }

    @Replaces(Path.class)
    public static Path of(String first, String... more) {
        return NodeFiles.current().getPath(first, more);
    }

    @Replaces(Path.class)
    public static Path of(URI uri) {
        return NodeFiles.current().provider().getPath(uri);
    }

    @Replaces(Paths.class)
    public static Path get(String first, String... more) {
        return of(first, more);
    }

    @Replaces(Paths.class)
    public static Path get(URI uri) {
        return of(uri);
    }

    @Replaces(Files.class)
    public static Path createTempFile(@Nullable String prefix, @Nullable String suffix, FileAttribute<?>... attributes)
            throws IOException {
        return createTempFile(of(NodeFiles.TEMP_DIRECTORY), prefix, suffix, attributes);
    }

    @Replaces(Files.class)
    public static Path createTempFile(
            Path directory, @Nullable String prefix, @Nullable String suffix, FileAttribute<?>... attributes)
            throws IOException {
        NodePath path = unusedName(directory, prefix, suffix == null ? ".tmp" : suffix);
        path.volume().createFile(path, AttributeView.mode(attributes, 0600));
        return path;
    }

    @Replaces(Files.class)
    public static Path createTempDirectory(@Nullable String prefix, FileAttribute<?>... attributes) throws IOException {
        return createTempDirectory(of(NodeFiles.TEMP_DIRECTORY), prefix, attributes);
    }

    @Replaces(Files.class)
    public static Path createTempDirectory(Path directory, @Nullable String prefix, FileAttribute<?>... attributes)
            throws IOException {
        NodePath path = unusedName(directory, prefix, "");
        path.volume().createDirectory(path, AttributeView.mode(attributes, 0700));
        return path;
    }

    /** Uses only the JDK's own table of extensions, not those of the machine. */
    @Replaces(Files.class)
    public static @Nullable String probeContentType(Path path) {
        Path name = path.getFileName();
        return name == null ? null : URLConnection.guessContentTypeFromName(name.toString());
    }

    private static NodePath unusedName(Path directory, @Nullable String prefix, String suffix) {
        while (true) {
            String number = Long.toUnsignedString(Incarnation.current().nextRandom());
            String name = Objects.requireNonNullElse(prefix, "") + number + suffix;
            if (name.contains("/")) {
                throw new IllegalArgumentException(
                        "prefix=" + prefix + " and suffix=" + suffix + " must not contain /");
            }
            NodePath path = NodePath.cast(directory.resolve(name));
            if (path.volume().find(path) == null) {
                return path;
            }
        }
    }
}
