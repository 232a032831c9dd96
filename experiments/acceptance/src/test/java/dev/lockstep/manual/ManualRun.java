package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The outcome of commands of the manual, which ran in order in a directory with the files that the pages show. */
record ManualRun(List<ManualCommand> commands, Path directory) {

    /** Runs the commands in another JVM, scaled down by {@link Smaller}. */
    static ManualRun of(List<Page> pages, List<ManualCommand> commands, Path directory)
            throws IOException, InterruptedException {
        for (Page page : pages) {
            for (Page.Block block : page.blocks()) {
                writeFile(block.lines(), directory);
            }
        }
        Files.write(
                directory.resolve(CommandRunner.COMMANDS),
                commands.stream()
                        .map(command -> Smaller.command(command.text()))
                        .toList());
        ProcessBuilder builder = new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+UseSerialGC",
                "-XX:NewSize=256m",
                "-Dfile.encoding=UTF-8",
                "-cp",
                absoluteClassPath(),
                CommandRunner.class.getName());
        // the history of the manual is the one below the working directory
        builder.environment().remove("LOCKSTEP_HISTORY");
        Process process = builder.directory(directory.toFile())
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        // a command that reads standard input must see its end instead of waiting
        process.getOutputStream().close();
        assertThat(process.waitFor()).isZero();
        return new ManualRun(commands, directory);
    }

    int exitCode(ManualCommand command) throws IOException {
        return Integer.parseInt(read(command, ".code"));
    }

    /** Returns the standard output of a command. */
    String printed(ManualCommand command) throws IOException {
        return read(command, ".out");
    }

    /** Returns the command line as it ran, its errors and its output. */
    String transcript(ManualCommand command) throws IOException {
        return Smaller.command(command.text()) + "\n" + read(command, ".err") + printed(command);
    }

    private String read(ManualCommand command, String extension) throws IOException {
        return Files.readString(directory.resolve(commands.indexOf(command) + extension));
    }

    /** Writes a scenario under its name, and a history or a sweep under the one in its first line, a comment. */
    private static void writeFile(List<String> lines, Path directory) throws IOException {
        if (lines.get(0).matches("; \\S+\\.edn|# \\S+\\.yaml")) {
            Files.write(directory.resolve(lines.get(0).substring(2)), lines);
        }
        boolean isScenario = lines.stream().anyMatch(line -> line.matches("(protocol|preset): .*"));
        if (isScenario && lines.get(0).startsWith("name: ")) {
            String name = lines.get(0).substring("name: ".length());
            Files.write(directory.resolve(name + ".yaml"), lines);
        }
    }

    private static String absoluteClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .reduce((first, second) -> first + File.pathSeparator + second)
                .orElseThrow();
    }
}
