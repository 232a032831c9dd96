package dev.lockstep.threads.process;

import dev.lockstep.threads.jdk.SystemProperties;
import dev.lockstep.threads.scheduler.GapTracker;
import dev.lockstep.threads.scheduler.Incarnation;
import dev.lockstep.threads.substitution.Replaces;
import java.io.File;
import java.io.IOException;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes other programs appear to be absent, so that a guest which probes with a command falls back. If the exception ends the
 * process instead, the guest is reported as one that cannot be simulated.
 */
public final class OtherPrograms {
    private final Map<ProcessBuilder, Map<String, String>> environments = new IdentityHashMap<>();

    private OtherPrograms() {}

    @Replaces(ProcessBuilder.class)
    public static Map<String, String> environment(ProcessBuilder builder) {
        return Incarnation.current()
                .service(OtherPrograms.class, OtherPrograms::new)
                .environments
                .computeIfAbsent(builder, key -> new HashMap<>(SystemProperties.getenv()));
    }

    @Replaces(ProcessBuilder.class)
    public static Process start(ProcessBuilder builder) throws IOException {
        throw absent("ProcessBuilder.start", builder.command().get(0));
    }

    @Replaces(ProcessBuilder.class)
    public static List<Process> startPipeline(List<ProcessBuilder> builders) throws IOException {
        return builders.isEmpty() ? List.of() : List.of(start(builders.get(0)));
    }

    @Replaces(Runtime.class)
    public static Process exec(Runtime runtime, String command) throws IOException {
        if (command.isEmpty()) {
            throw new IllegalArgumentException("Empty command");
        }
        return exec(runtime, command.strip().split("\\s+", 2));
    }

    @Replaces(Runtime.class)
    public static Process exec(Runtime runtime, String command, String @Nullable [] environment) throws IOException {
        return exec(runtime, command);
    }

    @Replaces(Runtime.class)
    public static Process exec(
            Runtime runtime, String command, String @Nullable [] environment, @Nullable File directory)
            throws IOException {
        return exec(runtime, command);
    }

    @Replaces(Runtime.class)
    public static Process exec(Runtime runtime, String[] command) throws IOException {
        throw absent("Runtime.exec", command[0]);
    }

    @Replaces(Runtime.class)
    public static Process exec(Runtime runtime, String[] command, String @Nullable [] environment) throws IOException {
        return exec(runtime, command);
    }

    @Replaces(Runtime.class)
    public static Process exec(
            Runtime runtime, String[] command, String @Nullable [] environment, @Nullable File directory)
            throws IOException {
        return exec(runtime, command);
    }

    /** The builder only stores the name, so this reaches no real file. */
    @Replaces(ProcessBuilder.class)
    public static ProcessBuilder directory(ProcessBuilder builder, @Nullable File directory) {
        return builder.directory(directory);
    }

    private static IOException absent(String method, String program) {
        return GapTracker.mark(
                new IOException("Cannot run program \"" + program + "\": error=2, No such file or directory"),
                "it starts a process (java.lang." + method + ") for " + program,
                "Other programs are not simulated: turn off the feature that runs the command, or make that program a node.");
    }
}
