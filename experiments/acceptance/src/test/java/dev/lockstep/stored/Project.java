package dev.lockstep.stored;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dev.lockstep.cli.Verbose;
import dev.lockstep.cli.shared.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A user's directory that can move. It is never the working directory. */
public final class Project {

    static final Path SOURCES = Path.of("src/test/resources/dev/lockstep/stored");

    private Path directory;
    private boolean acceptsUndecided;

    Project(Path parent) throws IOException {
        directory = Files.createDirectories(parent.resolve("ci"));
    }

    /** Accepts the exit code of an undecided check, for scenarios whose verdict does not matter. */
    void acceptUndecided() {
        acceptsUndecided = true;
    }

    Path path(String name) {
        return directory.resolve(name);
    }

    /** Moves the project to another name and depth, and checks that no scenario in it names the old location. */
    void move() throws IOException {
        Path old = directory;
        directory = Files.move(
                old, Files.createDirectory(old.resolveSibling("home")).resolve("my laptop"));
        for (Path file : files(".*\\.(json|yaml|java|csv)")) {
            assertThat(Files.readString(file).contains(old.toString()))
                    .as("%s names %s", file, old)
                    .isFalse();
        }
    }

    /** Returns the files whose path in the project matches a regular expression. */
    List<Path> files(String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> directory
                            .relativize(file)
                            .toString()
                            .replace('\\', '/')
                            .matches(pattern))
                    .sorted()
                    .toList();
        }
    }

    void copyFrom(Path source) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.skip(1).toList()) {
                Files.copy(file, directory.resolve(source.relativize(file)));
            }
        }
    }

    /** Runs a command that must accept its input, and returns its output. {@code ~/} stands for the project. */
    String lockstep(String command, Path... files) {
        String[] words = Stream.concat(
                        Splitter.on(' ').splitToStream(command).map(word -> word.replace("~/", directory + "/")),
                        Stream.of(files).map(Path::toString))
                .toArray(String[]::new);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(words, stream, stream);
        String output = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as("%s%n%s", command, output).isIn(exitCodes(output));
        return output;
    }

    private List<Integer> exitCodes(String output) {
        // so few explored runs may leave a check undecided
        if (output.matches("(?s).*lockstep: (no run decided|nothing was checked).*")) {
            return List.of(ExitCode.NO_VERDICT);
        }
        return acceptsUndecided && output.contains("UNDECIDED")
                ? List.of(ExitCode.HELD, ExitCode.FAILED, ExitCode.UNDECIDED)
                : List.of(ExitCode.HELD, ExitCode.FAILED);
    }

    /** Compiles a server that loses its data in a restart, unless its property {@code fixed} is set. */
    public static void compileServer(Path directory, UnaryOperator<String> edit) throws IOException {
        compile(directory, edit, SOURCES.resolve("Server.java"), SOURCES.resolve("Client.java"));
    }

    /** Compiles edited copies of source files to the subdirectory {@code classes}. */
    static void compile(Path directory, UnaryOperator<String> edit, Path... sources) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "-proc:none",
                "-cp",
                System.getProperty("java.class.path"),
                "-d",
                directory.resolve("classes").toString()));
        for (Path source : sources) {
            arguments.add(
                    Files.writeString(directory.resolve(source.getFileName()), edit.apply(Files.readString(source)))
                            .toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }
}
