package dev.lockstep.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Catalog;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopiedClassesTest {

    private static final Path SOURCES = Path.of("src/main/java/dev/lockstep/catalog");
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @Test
    void aRegisteredClassKeepsItsShortName() {
        assertThat(Catalog.nameOf(RaftQuorums.class)).isEqualTo("raft-quorums");
        assertThat(Catalog.named(RaftQuorums.class.getName())).containsInstanceOf(RaftQuorums.class);
        assertThat(Catalog.named(String.class.getName())).isEmpty();
    }

    @Tag("ci")
    @Test
    void everyCopyCompilesAndAnEditedOneRunsItsEdit(@TempDir Path directory) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-cp", CLASS_PATH, "-d", directory.toString()));
        try (Stream<Path> files = Files.list(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("void main(")) {
                    arguments.add(copy(file, directory).toString());
                }
            }
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments.toArray(String[]::new));
        assertThat(status).as(errors.toString(StandardCharsets.UTF_8)).isZero();

        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        directory + File.pathSeparator + CLASS_PATH,
                        "org.example.MyRaftQuorums")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("9 nodes", "all checks held");
    }

    /** Renames a class, and moves it to a user's package unless it prints its own tables. */
    private static Path copy(Path file, Path directory) throws IOException {
        String name = file.getFileName().toString().replace(".java", "");
        String source = Files.readString(file)
                .replaceAll("\\b" + name + "\\b", "My" + name)
                .replace(".nodes(7)", ".nodes(9)");
        return Files.writeString(
                directory.resolve("My" + name + ".java"),
                source.contains("void run(") ? source : source.replaceFirst("package .*;", "package org.example;"));
    }
}
