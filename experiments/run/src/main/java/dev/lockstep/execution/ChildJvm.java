package dev.lockstep.execution;

import dev.lockstep.node.Internal;
import java.io.File;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Launches a child JVM whose garbage collector and heap size are set on its command line. */
@Internal
public final class ChildJvm {

    private static final List<String> VARIABLES = List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
    private static final Pattern CONFLICTING = Pattern.compile("(?<!\\S)(-Xm[nsx]\\S+"
            + "|-XX:\\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC|-XX:\\w*(Heap|New)Size=\\S+)(?!\\S)");

    private ChildJvm() {}

    /** Returns a process builder whose environment has no JVM options that would conflict with those of the command. */
    public static ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        for (String variable : VARIABLES) {
            builder.environment().computeIfPresent(variable, (name, options) -> {
                String others = withoutConflicts(options);
                return others.isEmpty() ? null : others;
            });
        }
        return builder;
    }

    /** Returns a process builder whose JVM has only the options of the command. */
    public static ProcessBuilder withoutOptionVariables(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        VARIABLES.forEach(builder.environment()::remove);
        return builder;
    }

    /** Returns a class path with Lockstep and the user's code, including what the current command has added. */
    public static String classPath() {
        ClassLoader own = ChildJvm.class.getClassLoader();
        // under exec:java, java.class.path is Maven's own
        Stream<String> ofJvm = own instanceof URLClassLoader
                ? Stream.of()
                : Stream.of("jdk.module.path", "java.class.path")
                        .flatMap(name -> Stream.ofNullable(System.getProperty(name)));
        Stream<String> ofLoaders = Stream.of(own, Thread.currentThread().getContextClassLoader())
                .flatMap(loader ->
                        Stream.iterate(loader, Objects::nonNull, ClassLoader::getParent).toList().reversed().stream())
                .flatMap(loader -> loader instanceof URLClassLoader urls ? placesOf(urls).stream() : Stream.of())
                .map(Path::toString);
        return Stream.concat(ofJvm, ofLoaders).distinct().collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the jars and class directories of a class loader. */
    public static List<Path> placesOf(URLClassLoader loader) {
        return Stream.of(loader.getURLs())
                .filter(url -> url.getProtocol().equals("file"))
                .map(ChildJvm::path)
                .toList();
    }

    /** Returns the path of a {@code file} URL. */
    public static Path path(URL url) {
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException("no path for " + url, e);
        }
    }

    static String withoutConflicts(String options) {
        return CONFLICTING.matcher(options).replaceAll("").strip();
    }
}
