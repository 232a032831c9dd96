package dev.lockstep.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.LockstepMapper;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The command line of one build of Lockstep, in a JVM of its own that executes one command after another. */
final class Program implements AutoCloseable {
    private static final Path LOOP = Path.of("src/test/java/dev/lockstep/released/CommandLoop.java");
    private static final Path JVM_CONFIG = Path.of("../.mvn/jvm.config");

    private final ProcessBuilder builder;
    private final Duration limit;
    private final Path out;
    private final Path err;
    private Process process;

    /** A command has exceeded the time limit. The next one gets a new JVM. */
    static final class TooSlowException extends IOException {
        private static final long serialVersionUID = 1;

        TooSlowException(String message) {
            super(message);
        }
    }

    record Outcome(int exitCode, String out, String err) {
        /** Returns whether the command accepted its input and reached a verdict. */
        boolean hasVerdict() {
            return exitCode <= 1;
        }

        JsonNode json() {
            return LockstepMapper.json().readTree(out);
        }
    }

    Program(String classPath, Path directory, Duration limit) throws IOException {
        this.limit = limit;
        out = Files.createTempFile(directory, "out", ".txt");
        err = Files.createTempFile(directory, "err", ".txt");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UseSerialGC",
                "-XX:NewSize=256m",
                "-XX:MetaspaceSize=256m"));
        // it simulates for minutes, so it has the optimizing compiler, tuned as for users
        Files.readAllLines(JVM_CONFIG).stream()
                .filter(option -> option.matches("-XX:.*(Tier4|Inline|Loop).*"))
                .forEach(command::add);
        command.addAll(List.of("-cp", classPath, LOOP.toAbsolutePath().toString(), out.toString(), err.toString()));
        builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("LOCKSTEP_HISTORY", "none");
        process = builder.start();
    }

    /** Executes a command whose arguments contain no spaces. */
    Outcome execute(String command) throws IOException {
        Writer commands = process.outputWriter(UTF_8);
        commands.write(command + "\n");
        commands.flush();
        CompletableFuture<Void> timeout = new CompletableFuture<>();
        var unused = timeout.completeOnTimeout(null, limit.toMillis(), TimeUnit.MILLISECONDS)
                .thenRun(process.toHandle()::destroyForcibly);
        String exitCode = process.inputReader(UTF_8).readLine();
        if (!timeout.cancel(false)) {
            close();
            process = builder.start();
            throw new TooSlowException("no result in " + limit.toMinutes() + " minutes: " + command);
        } else if (exitCode == null) {
            throw new IOException("the JVM ended during: " + command + "\n" + Files.readString(err));
        }
        return new Outcome(Integer.parseInt(exitCode), Files.readString(out), Files.readString(err));
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
