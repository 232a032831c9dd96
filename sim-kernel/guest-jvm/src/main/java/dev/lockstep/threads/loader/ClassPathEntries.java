package dev.lockstep.threads.loader;

import com.google.common.base.Splitter;
import dev.lockstep.threads.files.ClassPathFiles;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Finds the jars and directories that the host's class loaders search. */
final class ClassPathEntries {
    private ClassPathEntries() {}

    /** Returns the view that guests have of the resources of a loader. */
    static ClassPathFiles mount(ClassLoader source) {
        if (!(source instanceof JarsFirstLoader loader)) {
            return new ClassPathFiles(source, List.of(), () -> of(source));
        }
        List<Path> own = loader.jarPaths();
        return new ClassPathFiles(
                source,
                own,
                () -> Stream.concat(withReferences(own).stream(), loader.userPaths().stream())
                        .filter(path -> !own.contains(path))
                        .distinct()
                        .toList());
    }

    /** Returns the existing entries of a loader, followed by those of its ancestors. */
    static List<Path> of(ClassLoader loader) {
        return withReferences(Stream.iterate(loader, Objects::nonNull, ClassLoader::getParent)
                .flatMap(each -> declaredBy(each).stream())
                .toList());
    }

    /** Returns the entries of one loader, as they appear in the URLs of its resources. */
    static List<Path> declaredBy(ClassLoader loader) {
        if (loader instanceof URLClassLoader urls) {
            return Arrays.stream(urls.getURLs())
                    .map(url -> ClassPathFiles.hostFileOf(url.toString()))
                    .filter(Objects::nonNull)
                    .toList();
        }
        return loader.equals(ClassLoader.getSystemClassLoader())
                ? Splitter.on(File.pathSeparatorChar).splitToList(System.getProperty("java.class.path", "")).stream()
                        .map(ClassPathEntries::canonical)
                        .toList()
                : List.of();
    }

    private static Path canonical(String path) {
        try {
            return new File(path).getCanonicalFile().toPath();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot resolve the class path entry " + path, e);
        }
    }

    /** Adds the entries that the manifests name in {@code Class-Path}, and omits those that do not exist. */
    private static List<Path> withReferences(List<Path> entries) {
        Set<Path> all = new LinkedHashSet<>();
        entries.forEach(entry -> add(entry, all));
        return List.copyOf(all);
    }

    private static void add(Path entry, Set<Path> all) {
        if (Files.exists(entry) && all.add(entry) && Files.isRegularFile(entry)) {
            String directory = entry.toUri().resolve(".").toString();
            for (String reference : Splitter.on(' ').omitEmptyStrings().split(referencesOf(entry))) {
                String base = reference.startsWith("file:") ? "" : reference.startsWith("/") ? "file:" : directory;
                add(Objects.requireNonNull(ClassPathFiles.hostFileOf(base + reference)), all);
            }
        }
    }

    private static String referencesOf(Path jar) {
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            Manifest manifest = file.getManifest();
            return manifest == null
                    ? ""
                    : Objects.requireNonNullElse(manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH), "");
        } catch (IOException notAJar) {
            // class loaders skip such an entry too
            return "";
        }
    }
}
