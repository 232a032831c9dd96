package dev.lockstep.threads.files;

import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.scheduler.Privileged;
import dev.lockstep.threads.substitution.Replaces;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Substitutes for {@link FileSystems}. The JDK's zip file system reads an archive through its path, and so from the node's disk. It may not
 * write one, because it would use the machine's clock and random names.
 */
public final class ZipFileSystems {
    /** The file systems that were opened by URI, by the real path of their archive. */
    private final Map<Path, FileSystem> byArchive = new TreeMap<>();

    /** Keeps the finalizer of a forgotten file system from using the disk while the incarnation runs. */
    private final List<FileSystem> all = new ArrayList<>();

    private ZipFileSystems() {}

    @Replaces(FileSystems.class)
    public static FileSystem newFileSystem(Path path) throws IOException {
        return newFileSystem(path, Map.of());
    }

    @Replaces(FileSystems.class)
    public static FileSystem newFileSystem(Path path, @Nullable ClassLoader loader) throws IOException {
        return newFileSystem(path);
    }

    @Replaces(FileSystems.class)
    public static FileSystem newFileSystem(Path path, Map<String, ?> environment, @Nullable ClassLoader loader)
            throws IOException {
        return newFileSystem(path, environment);
    }

    @Replaces(FileSystems.class)
    public static FileSystem newFileSystem(Path path, Map<String, ?> environment) throws IOException {
        FileSystem opened = FileSystems.newFileSystem(path, environment);
        if (opened.getClass().getName().equals("jdk.nio.zipfs.ZipFileSystem")) {
            // the time of the directories that have no entry
            Privileged.write(
                    opened,
                    "zfsDefaultTimeStamp",
                    TimeUnit.NANOSECONDS.toMillis(Incarnation.current().epochNanos()));
        }
        List<FileSystem> all = current().all;
        all.removeIf(other -> !other.isOpen());
        all.add(opened);
        return opened;
    }

    @Replaces(FileSystems.class)
    public static FileSystem newFileSystem(URI uri, Map<String, ?> environment, @Nullable ClassLoader loader)
            throws IOException {
        return newFileSystem(uri, environment);
    }

    @Replaces(FileSystems.class)
    public static FileSystem newFileSystem(URI uri, Map<String, ?> environment) throws IOException {
        if (hasScheme(uri, "file")) {
            return NodeFiles.current().provider().newFileSystem(uri, environment);
        }
        Path archive = archiveOf(uri, "FileSystems.newFileSystem");
        if (find(archive) != null) {
            throw new FileSystemAlreadyExistsException();
        }
        FileSystem opened = newFileSystem(archive, environment);
        current().byArchive.put(archive, opened);
        return opened;
    }

    @Replaces(FileSystems.class)
    public static FileSystem getFileSystem(URI uri) {
        if (hasScheme(uri, "file")) {
            return NodeFiles.current();
        }
        if (hasScheme(uri, "jrt")) {
            return FileSystems.getFileSystem(uri);
        }
        FileSystem found = find(archiveOf(uri, "FileSystems.getFileSystem"));
        if (found == null) {
            throw new FileSystemNotFoundException();
        }
        return found;
    }

    /** Implements {@link Path#of(URI)} for any scheme but {@code file}. */
    static Path pathOf(URI uri) {
        if (hasScheme(uri, "jrt")) {
            return Path.of(uri);
        }
        String text = uri.getSchemeSpecificPart();
        if (hasScheme(uri, "jar") && !text.contains("!/")) {
            throw new IllegalArgumentException("uri=" + uri + " must name an entry after !/");
        }
        if (!hasScheme(uri, "jar") && !hasGuestProviders()) {
            throw new FileSystemNotFoundException("Provider \"" + uri.getScheme() + "\" not installed");
        }
        return getFileSystem(uri).getPath(text.substring(text.indexOf("!/") + 1));
    }

    /** Rejects the temporary file through which the JDK updates an archive. */
    static void rejectUpdate(Path created) {
        if (String.valueOf(created.getFileName()).startsWith("zipfstmp")) {
            throw Incarnation.current()
                    .reject(
                            "it changes an archive through the zip file system (FileSystems.newFileSystem); write it with ZipOutputStream");
        }
    }

    private static Path archiveOf(URI uri, String call) {
        String text = uri.getRawSchemeSpecificPart();
        if (!hasScheme(uri, "jar") || !text.startsWith("file:")) {
            if (!hasScheme(uri, "jar") && !hasScheme(uri, "jrt") && !hasGuestProviders()) {
                throw new ProviderNotFoundException("Provider \"" + uri.getScheme() + "\" not found");
            }
            throw Incarnation.current()
                    .reject("it opens another file system (" + call + " of " + uri
                            + "); use a file: or jar:file: URI, or call the provider directly");
        }
        int separator = text.indexOf("!/");
        return NodePath.cast(PathMethods.of(URI.create(separator < 0 ? text : text.substring(0, separator))))
                .canonical();
    }

    private static boolean hasGuestProviders() {
        return Incarnation.current().loader().getResource("META-INF/services/" + FileSystemProvider.class.getName())
                != null;
    }

    private static @Nullable FileSystem find(Path archive) {
        FileSystem found = current().byArchive.get(archive);
        return found != null && found.isOpen() ? found : null;
    }

    private static boolean hasScheme(URI uri, String scheme) {
        return scheme.equalsIgnoreCase(uri.getScheme());
    }

    private static ZipFileSystems current() {
        return Incarnation.current().service(ZipFileSystems.class, ZipFileSystems::new);
    }
}
