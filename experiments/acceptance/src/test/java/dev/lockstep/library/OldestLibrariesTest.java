package dev.lockstep.library;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.reflect.ClassPath;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.data.JsonMappers;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.views.page.ChartImage;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Links and runs Lockstep with the oldest supported libraries, which the POM copies. */
@Tag("ci")
class OldestLibrariesTest {

    private static final Path OLDEST = Path.of("target/oldest-libraries");
    private static final ClassLoader BUILT = OldestLibrariesTest.class.getClassLoader();
    private static final Pattern REPLACED = Pattern.compile("(asm|guava|HdrHistogram|jackson|netty|snakeyaml)-.*jar");

    @TempDir
    private Path directory;

    /** Refers to a method of Guava 25.1. */
    static final class Planted {
        final Function<String, ?> format = text -> Strings.lenientFormat(text);
    }

    @Test
    void everyReferenceResolvesExceptAPlantedOne() throws IOException {
        String tests =
                getClass().getProtectionDomain().getCodeSource().getLocation().toString();
        Map<String, Set<String>> missing = new TreeMap<>();
        try (URLClassLoader oldest = oldest()) {
            Linkage linkage = new Linkage(BUILT, oldest);
            for (ClassPath.ClassInfo type : ClassPath.from(oldest).getAllClasses()) {
                if (type.getName().equals(Planted.class.getName())
                        || (type.getName().startsWith("dev.lockstep.")
                                && !type.url().toString().startsWith(tests)
                                && !type.url().toString().matches(".*(/test-classes|-tests\\.jar!)/.*"))) {
                    missing.put(
                            type.getName(), linkage.missing(type.asByteSource().read()));
                }
            }
        }
        assertThat(missing.keySet()).contains(Lockstep.class.getName(), Scenario.class.getName());
        missing.values().removeIf(Set::isEmpty);
        // it only switches off a feature, which a Jackson without that method does not have
        assertThat(missing.remove(JsonMappers.class.getName() + "$WithoutApplyView"))
                .singleElement()
                .asString()
                .contains("findApplyView");
        assertThat(missing).containsOnlyKeys(Planted.class.getName());
    }

    @Tag("full")
    @Test
    void aRunHasTheSameFingerprint() throws Exception {
        Path scenario = Files.writeString(directory.resolve("s.yaml"), "{protocol: raft, nodes: 3, duration: 2s}");
        Pattern fingerprint = Pattern.compile("\"fingerprint\" ?: ?\"\\w+\"");
        String[] command = {"run", scenario.toString(), "--json"};
        String expected = fingerprint
                .matcher(execute(BUILT, 0, command))
                .results()
                .findFirst()
                .orElseThrow()
                .group();

        try (URLClassLoader oldest = oldest()) {
            assertThat(execute(oldest, 0, command)).contains(expected);
            for (String part : List.of("THREADS", "TCP")) {
                Class<?> libraries = oldest.loadClass(Libraries.class.getName());
                libraries.getMethod("require").invoke(libraries.getField(part).get(null));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tools.jackson.core, jackson-core, 3.0.4, 3.1",
        "com.fasterxml.jackson.core, jackson-annotations, 2.9.10.8, 2.21",
        "com.google.guava, guava, 20.0, 21.0",
        "org.yaml, snakeyaml, 1.30, 1.33"
    })
    void anOlderLibraryIsNamedWithTheVersionNeeded(String group, String artifact, String version, String needed)
            throws Exception {
        Path jar = Files.copy(OLDEST.resolve(artifact + ".jar"), directory.resolve("older.jar"));
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Files.writeString(files.getPath("META-INF/maven", group, artifact, "pom.properties"), "version=" + version);
        }
        String[] parts = {version + " is too old", artifact + " " + needed + " or newer", "older.jar"};

        try (URLClassLoader loader = oldest(jar)) {
            assertThat(execute(loader, 2, "list")).contains(parts).hasLineCount(1);
            Class<?> scenario = loader.loadClass(Scenario.class.getName());
            for (String entry : List.of("builder", "fromYaml")) {
                assertThatThrownBy(() -> scenario.getMethod(entry, String.class).invoke(null, "raft"))
                        .cause()
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContainingAll(parts);
            }
        }
    }

    @Test
    void anOlderAsmIsBadInputAndNotAFailedServer() throws Exception {
        Path jar = Files.copy(OLDEST.resolve("asm.jar"), directory.resolve("older.jar"));
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Files.writeString(
                    files.getPath("META-INF/MANIFEST.MF"),
                    "Bundle-SymbolicName: org.objectweb.asm\nBundle-Version: 9.2.0\n");
        }
        Path scenario = Files.writeString(
                directory.resolve("s.yaml"), "{protocol: server, clients: 0, options: {mainClass: Main}}");

        try (URLClassLoader loader = oldest(jar)) {
            assertThat(execute(loader, 2, "run", scenario.toString()))
                    .contains("ASM 9.2.0 is too old", "asm 9.8 or newer");
        }
    }

    @Test
    void anOlderRhinoIsNamedWhenAFigureNeedsIt() throws Exception {
        Path jar = directory.resolve("older.jar");
        try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            Files.createFile(Files.createDirectories(files.getPath("org/mozilla/javascript"))
                    .resolve("Context.class"));
            Files.writeString(
                    Files.createDirectory(files.getPath("META-INF")).resolve("MANIFEST.MF"),
                    "Bundle-SymbolicName: org.mozilla.rhino\nBundle-Version: 1.7.14\n");
        }

        try (URLClassLoader loader = oldest(jar)) {
            Class<?> images = loader.loadClass(ChartImage.class.getName());
            assertThatThrownBy(() ->
                            images.getMethod("requireSupport", String.class).invoke(null, "svg"))
                    .cause()
                    .hasMessageContainingAll("Rhino 1.7.14 is too old", "rhino 1.9 or newer", "older.jar");
        }
    }

    @Test
    void theMetadataOfARelocatedCopyIsIgnored() throws IOException {
        Path metadata = Files.createDirectories(directory.resolve("META-INF/maven/com.google.guava/guava"));
        Files.writeString(metadata.resolve("pom.properties"), "version=11.0");

        try (URLClassLoader loader = oldest(directory)) {
            assertThat(new Library("Guava", "com.google.guava:guava", Splitter.class.getName(), "21.0").problem(loader))
                    .isEmpty();
        }
    }

    private static URLClassLoader oldest(Path... first) throws IOException {
        List<Path> entries = new ArrayList<>(List.of(first));
        try (Stream<Path> jars = Files.list(OLDEST)) {
            jars.forEach(entries::add);
        }
        Splitter.on(File.pathSeparator)
                .omitEmptyStrings()
                .splitToStream(System.getProperty("java.class.path"))
                .map(Path::of)
                .filter(entry ->
                        !REPLACED.matcher(entry.getFileName().toString()).matches())
                .forEach(entries::add);
        List<URL> urls = new ArrayList<>();
        for (Path entry : entries) {
            urls.add(entry.toUri().toURL());
        }
        return new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    private static String execute(ClassLoader loader, int exitCode, String... arguments) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ClassLoader usual = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try (PrintStream out = new PrintStream(bytes, true, UTF_8)) {
            Object code = loader.loadClass(Lockstep.class.getName())
                    .getMethod("execute", String[].class, PrintStream.class, PrintStream.class)
                    .invoke(null, arguments, out, out);
            assertThat(code).as(bytes.toString(UTF_8)).isEqualTo(exitCode);
            return bytes.toString(UTF_8);
        } finally {
            Thread.currentThread().setContextClassLoader(usual);
        }
    }
}
