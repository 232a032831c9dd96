package dev.lockstep.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ClassPathEntriesTest {
    @TempDir
    private Path directory;

    @Test
    void entriesKeepTheirOrderAndAGlobIsSortedByName() throws IOException {
        Path second = writeJar(directory.resolve("lib/b.jar"));
        Path first = writeJar(directory.resolve("lib/a.jar"));
        Path patch = writeJar(directory.resolve("lib/patch.jar"));
        Files.writeString(directory.resolve("lib/LICENSE"), "");

        for (String glob : List.of("/lib/*.jar", "/lib/*")) {
            assertThat(resolve(patch.toString(), directory + glob, directory.toString()))
                    .containsExactly(patch, first, second, directory);
        }
    }

    @Test
    void filesNextToAScenarioGetAbsoluteNames() throws IOException {
        Path jar = writeJar(directory.resolve("lib/a.jar"));
        JsonNode tree = LockstepMapper.yaml().readTree("jars: [lib/a.jar, 'lib/*.jar', 'g:a:1', none.jar]");

        JsonNode located = ClassPathEntries.locate(tree, directory.resolve("scenario.yaml"));

        assertThat(located.at("/jars"))
                .map(JsonNode::stringValue)
                .containsExactly(jar.toString(), jar.toString().replace("a.jar", "*.jar"), "g:a:1", "none.jar");
    }

    @Test
    void placeholdersSurviveUntilTheyAreReplaced() throws IOException {
        writeJar(directory.resolve("releases/1/a.jar"));
        JsonNode tree = LockstepMapper.yaml().readTree("jars: ['releases/${version}/a.jar']");
        List<String> unknown = List.of("g:a:${version}", "${home}/lib/*");

        JsonNode located = ClassPathEntries.locate(tree, directory.resolve("scenario.yaml"));

        assertThat(located.at("/jars/0").stringValue(null))
                .isEqualTo(directory.resolve("releases/${version}/a.jar").toString());
        assertThat(ClassPathEntries.absolute("jars", unknown)).isEqualTo(unknown);
    }

    @Test
    void absoluteEntriesDoNotChangeAgain() {
        List<String> once = ClassPathEntries.absolute("jars", List.of("a/../b.jar", ".", "lib/*", "g:a:1.0-rc1:tests"));

        assertThat(once.get(0)).isEqualTo(Path.of("b.jar").toAbsolutePath().toString());
        assertThat(once.get(3)).isEqualTo("g:a:1.0-rc1:tests");
        assertThat(ClassPathEntries.absolute("jars", once)).isEqualTo(once);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "DIR/none.jar | none.jar must be a jar or a directory, but there is no such file",
                "DIR/none/*.jar | *.jar must match at least one file",
                "DIR/*/a.jar | must have wildcards only in its last part",
                "DIR/[*.jar | must be a valid glob",
                "DIR/text.jar | text.jar must be a jar, but cannot be read as one",
                "org.example:server | Maven coordinates group:artifact:version",
                "org.example:server:[1,2) | with a fixed version",
                "org.example:server:LATEST | with a fixed version",
                "org.example:<server>:1 | Maven coordinates group:artifact:version",
                "'' | must be a jar, a directory, a glob or Maven coordinates"
            })
    void aBadEntryIsRejectedWithItsCause(String entry, String message) throws IOException {
        Files.writeString(directory.resolve("text.jar"), "text");

        assertThatThrownBy(() -> resolve(entry.replace("DIR", directory.toString())))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageStartingWith("jars=")
                .hasMessageContaining(message);
    }

    @Test
    void aConfinedScenarioNamesOnlyFilesInItsDirectory() throws IOException {
        Path inside = writeJar(directory.resolve("inside/a.jar"));
        Path outside = writeJar(directory.resolve("a.jar"));
        Path allowed = directory.resolve("inside");

        assertThat(FileConfinement.call(allowed, () -> resolve(inside.toString())))
                .containsExactly(inside);
        for (String entry : List.of(outside.toString(), directory + "/*.jar", "org.example:server:1")) {
            assertThatThrownBy(() -> FileConfinement.call(allowed, () -> resolve(entry)))
                    .hasMessageContaining("must be a file");
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "only POSIX lets every user create symbolic links")
    void noLinkLeadsOutOfTheDirectory() throws IOException {
        Path allowed = Files.createDirectories(directory.resolve("inside"));
        Path outside = writeJar(directory.resolve("outside/a.jar"));
        Path classes = Files.createDirectory(allowed.resolve("classes"));
        Files.createSymbolicLink(classes.resolve("loop"), classes);
        assertThat(FileConfinement.call(allowed, () -> resolve(classes.toString())))
                .containsExactly(classes);

        Files.createSymbolicLink(allowed.resolve("a.jar"), outside);
        Files.createSymbolicLink(classes.resolve("org"), directory.resolve("outside"));

        for (String entry : List.of("a.jar", "*.jar", "classes", "classes/org/*", "classes/org/missing.jar")) {
            assertThatThrownBy(() -> FileConfinement.call(allowed, () -> resolve(allowed + "/" + entry)))
                    .hasMessageContaining("must be a file inside");
        }
    }

    @Test
    void noManifestLeadsOutOfTheDirectory() throws IOException {
        Path allowed = Files.createDirectories(directory.resolve("inside"));
        writeJar(directory.resolve("outside.jar"));
        Path jar = allowed.resolve("a.jar");
        for (String classPath : List.of("a.jar ../outside.jar", "{malformed} ../outside.jar")) {
            Manifest manifest = new Manifest();
            manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
            manifest.getMainAttributes().putValue("Class-Path", classPath);
            new JarOutputStream(Files.newOutputStream(jar), manifest).close();

            assertThat(resolve(jar.toString())).containsExactly(jar);
            assertThatThrownBy(() -> FileConfinement.call(allowed, () -> resolve(jar.toString())))
                    .isInstanceOf(InvalidInputException.class);
        }
    }

    @Test
    void aThreadIsConfinedWhileTheActionThatStartedItRuns() {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            Supplier<Boolean> isConfined = () -> CompletableFuture.supplyAsync(FileConfinement::isActive, pool)
                    .join();
            assertThat(FileConfinement.call(directory, isConfined)).isTrue();
            assertThat(isConfined.get()).isFalse();
        } finally {
            pool.shutdown();
        }
    }

    private static List<Path> resolve(String... entries) {
        return ClassPathEntries.resolve("jars", List.of(entries));
    }

    static Path writeJar(Path file) throws IOException {
        Files.createDirectories(file.getParent());
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new ZipEntry("empty"));
        }
        return file;
    }
}
