package dev.lockstep.threads.files;

import com.google.common.base.Suppliers;
import dev.lockstep.threads.scheduler.Incarnation;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A class path as its guests see it: read-only files whose names say nothing about the machine. The guest's own entry number N is at
 * {@code /classpath/N/NAME}, and the entries that it shares with the host are in {@code /classpath/lib}. Nothing is read until a guest
 * looks. Thread-safe.
 */
public final class ClassPathFiles {
    private static final String ROOT = "/classpath";
    private static final String SHARED = ROOT + "/lib";

    private final ClassLoader source;
    private final List<Entry> own = new ArrayList<>();
    private final Supplier<List<Entry>> shared;

    /** A loader of guest classes. */
    public interface Owner {
        /** Returns the class path. */
        ClassPathFiles classPathFiles();
    }

    /** A jar or directory, and its path on the node. */
    private record Entry(String path, Path hostPath, boolean isDirectory) {
        String url() {
            return "file:" + NodeUrls.encode(path) + (isDirectory ? "/" : "");
        }

        boolean contains(String other) {
            return other.equals(path) || (isDirectory && other.startsWith(path + "/"));
        }

        /** Returns the real file, or null if there is none. A symbolic link counts only if it leads to a file of this entry. */
        @Nullable
        Path hostFile(String relative) {
            try {
                Path root = hostPath.toRealPath();
                Path file = root.resolve(relative).normalize();
                Path real = file.toRealPath();
                boolean isInside = real.startsWith(root)
                        && (Files.isRegularFile(real) || (Files.isDirectory(real) && real.equals(file)));
                return isInside ? real : null;
            } catch (IOException | InvalidPathException absent) {
                return null;
            }
        }
    }

    /** A resource's URL on the node, and the entry that contains it, if that is known. */
    private record Resource(URL url, @Nullable Entry entry) {}

    /**
     * Creates the view of the resources of {@code source}.
     *
     * @param own the absolute paths of the jars and directories that were given for the guest
     * @param shared supplies those of the other entries that {@code source} searches
     */
    public ClassPathFiles(ClassLoader source, List<Path> own, Supplier<List<Path>> shared) {
        this.source = source;
        for (Path path : own) {
            this.own.add(new Entry(ROOT + "/" + this.own.size() + "/" + nameOf(path), path, Files.isDirectory(path)));
        }
        this.shared = Suppliers.memoize(() -> sharedEntries(shared.get()));
    }

    /** Returns the class path of the calling guest thread. */
    public static ClassPathFiles current() {
        return of(Incarnation.current());
    }

    private static ClassPathFiles of(Incarnation incarnation) {
        return ((Owner) incarnation.loader()).classPathFiles();
    }

    static @Nullable ClassPathFiles of(@Nullable ClassLoader loader) {
        return loader instanceof Owner owner ? owner.classPathFiles() : null;
    }

    /**
     * Returns the properties with a default for {@code java.class.path}. If the guest has its own entries, it names only those, because the
     * others depend on how Lockstep was started.
     */
    public static Map<String, String> addProperty(Incarnation incarnation, Map<String, String> properties) {
        ClassPathFiles files = of(incarnation);
        List<Entry> entries = files.own.isEmpty() ? files.shared.get() : files.own;
        Map<String, String> all = new LinkedHashMap<>(properties);
        all.putIfAbsent("java.class.path", entries.stream().map(Entry::path).collect(Collectors.joining(":")));
        return all;
    }

    /** Implements {@link ClassLoader#getResource}. */
    public @Nullable URL resource(String name) {
        Resource resource = locate(name, source.getResource(name));
        return resource == null ? null : resource.url;
    }

    /** Implements {@link ClassLoader#getResources}. */
    public Enumeration<URL> resources(String name) throws IOException {
        return Collections.enumeration(Collections.list(source.getResources(name)).stream()
                .map(url -> locate(name, url))
                .filter(Objects::nonNull)
                .map(Resource::url)
                .toList());
    }

    /** Implements {@link ClassLoader#getResourceAsStream}. */
    public @Nullable InputStream openResource(String name) {
        return resource(name) == null ? null : source.getResourceAsStream(name);
    }

    /** Returns the location of the entry that contains a resource, or null if there is none. */
    @Nullable
    URL locationOf(String name) {
        Resource resource = locate(name, source.getResource(name));
        return resource == null || resource.entry == null ? null : NodeUrls.parse(resource.entry.url());
    }

    /** Returns the machine's file that a {@code file:} URL names or that contains a {@code jar:file:} URL, or null for any other URL. */
    public static @Nullable Path hostFileOf(String url) {
        int separator = url.indexOf("!/");
        String file = url.startsWith("jar:") && separator > 0 ? url.substring("jar:".length(), separator) : url;
        return file.startsWith("file:")
                ? new File(NodeUrls.decode(file.substring("file:".length())))
                        .toPath()
                        .toAbsolutePath()
                        .normalize()
                : null;
    }

    /** Returns whether an absolute, normalized path of a node is reserved for the class path. */
    static boolean contains(String path) {
        return path.equals(ROOT) || path.startsWith(ROOT + "/");
    }

    /** Returns the real file or directory behind an absolute, normalized path, or null if there is none. */
    @Nullable
    Path hostFile(String path) {
        for (Entry entry : path.startsWith(SHARED) ? shared.get() : own) {
            if (entry.contains(path)) {
                return entry.hostFile(path.substring(Math.min(path.length(), entry.path.length() + 1)));
            }
        }
        return null;
    }

    /** Returns the names in a directory, or none if there is no such directory. */
    List<String> namesIn(String path) {
        Path directory = hostFile(path);
        if (directory != null) {
            return Arrays.stream(Objects.requireNonNullElse(directory.toFile().list(), new String[0]))
                    .filter(name -> hostFile(path + "/" + name) != null)
                    .toList();
        }
        // the shared entries are not listed next to the guest's own, for the same reason as in java.class.path
        return (path.startsWith(SHARED) || own.isEmpty() ? shared.get() : own)
                .stream()
                        .filter(entry -> entry.path.startsWith(path + "/"))
                        .map(entry -> entry.path.substring(path.length() + 1).split("/", -1)[0])
                        .distinct()
                        .toList();
    }

    private @Nullable Resource locate(String name, @Nullable URL url) {
        if (url == null) {
            return null;
        }
        if (url.getProtocol().equals("jrt")) {
            return new Resource(url, null);
        }
        String text = url.toString();
        Path file = hostFileOf(text);
        Entry entry = file == null ? null : entryOf(file, name);
        if (file == null || entry == null) {
            return new Resource(NodeUrls.opaque(name, url), null);
        }
        if (!entry.isDirectory) {
            return new Resource(NodeUrls.parse("jar:" + entry.url() + text.substring(text.indexOf("!/"))), entry);
        }
        String relative = entry.hostPath.relativize(file).toString().replace(File.separatorChar, '/');
        String end = text.endsWith("/") && !relative.isEmpty() ? "/" : "";
        return entry.hostFile(relative) == null
                ? null
                : new Resource(
                        NodeUrls.parse(
                                entry.url() + NodeUrls.encode("/" + relative).substring(1) + end),
                        entry);
    }

    private @Nullable Entry entryOf(Path file, String name) {
        Entry entry = entryAmong(own, file, name);
        return entry != null ? entry : entryAmong(shared.get(), file, name);
    }

    private static @Nullable Entry entryAmong(List<Entry> entries, Path file, String name) {
        for (Entry entry : entries) {
            if (file.equals(
                    entry.isDirectory ? Path.of(entry.hostPath.toString(), name).normalize() : entry.hostPath)) {
                return entry;
            }
        }
        return null;
    }

    /** Names the entries regardless of their position, which depends on how Lockstep was started. */
    private static List<Entry> sharedEntries(List<Path> paths) {
        Map<String, Entry> entries = new LinkedHashMap<>();
        for (Path path : paths) {
            String name = nameOf(path);
            for (int i = 2; entries.containsKey(name); i++) {
                name = i + "-" + nameOf(path);
            }
            entries.put(name, new Entry(SHARED + "/" + name, path, Files.isDirectory(path)));
        }
        return List.copyOf(entries.values());
    }

    /** A directory may be a whole checkout, whose name differs between machines. */
    private static String nameOf(Path path) {
        String name = String.valueOf(path.getFileName());
        return !Files.isDirectory(path) || name.equals("test-classes") ? name : "classes";
    }
}
