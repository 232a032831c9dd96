package dev.lockstep.spark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;

/** Packs class directories into jars, because Spark distributes only files. */
final class PackedClasses {

    private PackedClasses() {}

    /** Returns a jar unchanged, or packs a directory into a temporary jar that is deleted on exit. */
    static Path jar(Path entry) {
        if (!Files.isDirectory(entry)) {
            return entry;
        }
        try {
            Path jar = Files.createTempFile("classes", ".jar");
            jar.toFile().deleteOnExit();
            try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar));
                    Stream<Path> tree = Files.walk(entry)) {
                List<Path> files = tree.filter(Files::isRegularFile).sorted().toList();
                for (Path file : files) {
                    out.putNextEntry(
                            new JarEntry(entry.relativize(file).toString().replace('\\', '/')));
                    Files.copy(file, out);
                    out.closeEntry();
                }
            }
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException("class path entry " + entry + " cannot be packed into a jar", e);
        }
    }
}
