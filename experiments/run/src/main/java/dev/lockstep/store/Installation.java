package dev.lockstep.store;

import dev.lockstep.execution.ChildJvm;
import dev.lockstep.node.Internal;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The locations from which a JVM loads Lockstep. All paths are absolute.
 *
 * @param library the jar or class directory of this module
 * @param commandLine the jar or class directory of the CLI, if it is on the class path
 * @param classPath the class path, including the user's code
 */
@Internal
public record Installation(Path library, Optional<Path> commandLine, List<Path> classPath) {

    static final String MAIN_CLASS = "dev.lockstep.cli.Lockstep";

    /** Returns the installation of this JVM. */
    public static Installation current() {
        ClassLoader loader = Installation.class.getClassLoader();
        // under exec:java, java.class.path is Maven's own
        List<Path> classPath = loader instanceof URLClassLoader urls
                ? classPathOf(urls)
                : Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                        .toList();
        return new Installation(locationOf(Installation.class), findCommandLine(loader), classPath);
    }

    private static Optional<Path> findCommandLine(ClassLoader loader) {
        try {
            return Optional.of(locationOf(Class.forName(MAIN_CLASS, false, loader)));
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /** Returns the root of the source checkout, if Lockstep runs from the checkout in which it was built. */
    public Optional<Path> checkout() {
        return Stream.iterate(library, directory -> directory != null, Path::getParent)
                .filter(directory -> Files.isRegularFile(directory.resolve("lockstep"))
                        && Files.isDirectory(directory.resolve("sim-kernel")))
                .findFirst();
    }

    /** Returns whether a class path entry is Maven's directory or jar of test classes. */
    static boolean hasTests(Path entry) {
        return entry.endsWith("test-classes") || entry.toString().endsWith("-tests.jar");
    }

    /** Adds the checkout's other test classes to entries that have some, because modules register each other's fixtures. */
    List<Path> withFixtures(List<Path> entries) {
        List<Path> tests = classPath.stream()
                .filter(entry ->
                        hasTests(entry) && checkout().filter(entry::startsWith).isPresent())
                .toList();
        return entries.stream().anyMatch(tests::contains)
                ? Stream.concat(tests.stream(), entries.stream()).distinct().toList()
                : entries;
    }

    /** Returns whether all modules are in one executable jar, {@link #library}. */
    public boolean isSingleJar() {
        return commandLine.equals(Optional.of(library)) && Files.isRegularFile(library);
    }

    /** Returns the jar or class directory of a class, or the working directory if it has none, as in JShell. */
    public static Path locationOf(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        URL url = source == null ? null : source.getLocation();
        return url != null && url.getProtocol().equals("file")
                ? ChildJvm.path(url)
                : Path.of("").toAbsolutePath();
    }

    /** Returns the jars and class directories of a class loader. */
    public static List<Path> classPathOf(URLClassLoader loader) {
        return ChildJvm.placesOf(loader);
    }
}
