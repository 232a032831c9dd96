package dev.lockstep.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The files that releases wrote, in a directory for each commit. Never edit them: tests that write work on a copy. */
final class ReleasedFiles {

    static final Path FORMATS = Path.of("src/test/resources/released/formats");

    /** A user's protocol, {@code released-example}. */
    static final Path PROTOCOL = FORMATS.resolveSibling("protocol.jar");

    private ReleasedFiles() {}

    /** Copies a file, the content of a directory or that of a zip file into a directory. */
    static void copy(String name, Path target) throws IOException {
        Path source = FORMATS.resolve(name);
        if (name.endsWith(".zip")) {
            try (FileSystem zip = FileSystems.newFileSystem(source)) {
                copyFiles(zip.getPath("/"), zip.getPath("/"), target);
            }
        } else {
            copyFiles(source, Files.isDirectory(source) ? source : source.getParent(), target);
        }
    }

    private static void copyFiles(Path source, Path root, Path target) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = target.resolve(root.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    static JsonNode tree(Path file) throws IOException {
        return LockstepMapper.json().readTree(Files.readString(file));
    }

    static void edit(Path file, UnaryOperator<String> change) throws IOException {
        Files.writeString(file, change.apply(Files.readString(file)));
    }

    static void editTree(Path file, Consumer<ObjectNode> change) throws IOException {
        ObjectNode tree = (ObjectNode) tree(file);
        change.accept(tree);
        Files.writeString(file, tree.toString());
    }

    /** Asserts that what was read has every value of the stored tree, at the same path. It may have more. */
    static void assertWhole(JsonNode stored, Object read) {
        List<String> lost = new ArrayList<>();
        addLost("", stored, LockstepMapper.json().readTree(LockstepMapper.json().write(read)), lost);
        assertThat(stored).isNotEmpty();
        assertThat(lost).as("values that were lost or changed").isEmpty();
    }

    private static void addLost(String path, JsonNode stored, JsonNode read, List<String> lost) {
        if (stored.isObject() && read.isObject()) {
            stored.properties()
                    .forEach(field ->
                            addLost(path + "/" + field.getKey(), field.getValue(), read.path(field.getKey()), lost));
        } else if (stored.isArray() && read.isArray() && stored.size() == read.size()) {
            for (int i = 0; i < stored.size(); i++) {
                addLost(path + "/" + i, stored.get(i), read.get(i), lost);
            }
        } else if (!stored.equals(read)) {
            lost.add(path + ": " + stored + " became " + read);
        }
    }

    static Scenario bound(JsonNode scenario) {
        return ScenarioTree.ofStored(scenario).bind();
    }

    /** Runs a command, asserts its exit code, and returns what it printed, on one line. */
    static String execute(int exitCode, Object... words) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        int actual = Verbose.execute(Stream.of(words).map(String::valueOf).toArray(String[]::new), stream, stream);
        String text = printed.toString(StandardCharsets.UTF_8);
        assertThat(actual).as(text).isEqualTo(exitCode);
        return text.replaceAll("\\s+", " ");
    }
}
