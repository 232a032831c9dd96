package dev.lockstep.data;

import dev.lockstep.node.Internal;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipException;

/** Lists the files from which classes can be loaded. Files that cannot be read, or vanish meanwhile, are skipped. */
@Internal
public final class ClassFiles {

    private ClassFiles() {}

    /** Returns the class files in a directory and in its subdirectories that can be packages. */
    public static List<Path> below(Path root) {
        return below(root, ClassFiles::isIdentifier, name -> name.endsWith(".class"));
    }

    /** Returns the classes and resources in a directory and its subdirectories, without hidden files and an editor's backups. */
    public static List<Path> withResourcesBelow(Path root) {
        Predicate<String> isVisible = name -> !name.startsWith(".") && !name.endsWith("~");
        return below(root, isVisible, isVisible);
    }

    private static List<Path> below(Path root, Predicate<String> isEntered, Predicate<String> isListed) {
        List<Path> files = new ArrayList<>();
        SimpleFileVisitor<Path> collector = new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return directory.equals(root) || isEntered.test(String.valueOf(directory.getFileName()))
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (isListed.test(String.valueOf(file.getFileName()))) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
                return FileVisitResult.CONTINUE;
            }
        };
        try {
            Files.walkFileTree(root, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, collector);
        } catch (IOException e) {
            // a directory is being replaced, which the next listing shows as a change
        }
        return files;
    }

    /**
     * Returns a number that changes whenever a file is written, or 0 if it is missing. A reproducible build sets the modification
     * time back, so this is the change time where the file system has one.
     */
    public static long changeStamp(Path file) {
        boolean hasChangeTime =
                file.getFileSystem().supportedFileAttributeViews().contains("unix");
        try {
            return ((FileTime) Files.getAttribute(file, hasChangeTime ? "unix:ctime" : "lastModifiedTime"))
                    .to(TimeUnit.MICROSECONDS);
        } catch (IOException e) {
            return 0;
        }
    }

    /** Returns whether a class in a jar or directory refers to the given type. */
    public static boolean anyRefersTo(Class<?> type, Path location) {
        String name = type.getName().replace('.', '/');
        try (FileSystem jar = Files.isDirectory(location) ? null : FileSystems.newFileSystem(location)) {
            for (Path file : below(jar == null ? location : jar.getPath("/"))) {
                if (Files.readString(file, StandardCharsets.ISO_8859_1).contains(name)) {
                    return true;
                }
            }
            return false;
        } catch (IOException | ProviderNotFoundException e) {
            return false;
        }
    }

    /** Returns the test classes of the Maven or Gradle project whose main classes are in this directory. */
    public static Optional<Path> testClassesNextTo(Path classes) {
        return Optional.of(classes)
                .filter(main -> main.endsWith("target/classes") || main.endsWith("classes/java/main"))
                .map(main -> main.resolveSibling(main.endsWith("main") ? "test" : "test-classes"))
                .filter(TextFiles::exists);
    }

    private static boolean isIdentifier(String name) {
        return name.codePoints().allMatch(Character::isJavaIdentifierPart);
    }

    /** Returns the jars and directories, followed by those that the {@code Class-Path} of their manifests adds. */
    public static List<Path> withManifestClassPath(List<Path> locations) {
        List<Path> all = new ArrayList<>(locations);
        for (int i = 0; i < all.size(); i++) {
            try {
                for (Path added : manifestClassPath(all.get(i))) {
                    if (!all.contains(added)) {
                        all.add(added);
                    }
                }
            } catch (IOException e) {
                // an unreadable manifest adds nothing
            }
        }
        return all;
    }

    /**
     * Returns the {@code Class-Path} of a jar, and nothing for other files.
     *
     * @throws IOException if the manifest cannot be read, or an entry is not the URL of a file
     */
    static List<Path> manifestClassPath(Path location) throws IOException {
        if (!Files.isRegularFile(location)) {
            return List.of();
        }
        try (JarFile jar = new JarFile(location.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            String entries =
                    manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            URI base = location.toAbsolutePath().normalize().toUri();
            return entries == null
                    ? List.of()
                    : Arrays.stream(entries.split(" ", -1))
                            .filter(entry -> !entry.isEmpty())
                            .map(entry -> Path.of(base.resolve(entry)))
                            .toList();
        } catch (ZipException notAJar) {
            return List.of();
        } catch (IllegalArgumentException | FileSystemNotFoundException e) {
            throw new IOException(e);
        }
    }
}
