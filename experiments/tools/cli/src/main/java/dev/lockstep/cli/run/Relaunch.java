package dev.lockstep.cli.run;

import dev.lockstep.cli.shared.ExitCode;
import dev.lockstep.store.Installation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Repeats this process's command in a JVM that has the optimizing compiler. This process only waits for it. */
final class Relaunch {

    private static final String PARENT_PROPERTY = "lockstep.relaunchedBy";

    /** The JVM's input arguments already include the options from these environment variables. */
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    private Relaunch() {}

    /** Runs the command on the same standard streams, and returns its exit code. Termination is passed on to it. */
    static int execute(List<String> arguments) {
        ProcessBuilder builder = new ProcessBuilder(command(arguments)).inheritIO();
        builder.environment().keySet().removeAll(OPTION_VARIABLES);
        try {
            Process child = builder.start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(child), "interruption"));
            return child.onExit().join().exitValue();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start another JVM", e);
        }
    }

    /** Returns whether this process repeats a command that another one began. */
    static boolean isRelaunched() {
        return Long.getLong(PARENT_PROPERTY) != null;
    }

    /** Makes a relaunched process end if the one that waits for it is killed, or already was. */
    @SuppressWarnings("FutureReturnValueIgnored") // the action ends the process
    static void endWithParent() {
        Long parent = Long.getLong(PARENT_PROPERTY);
        if (parent != null) {
            ProcessHandle.of(parent)
                    .map(ProcessHandle::onExit)
                    .orElseGet(() -> CompletableFuture.completedFuture(null))
                    .thenRun(() -> System.exit(ExitCode.INTERRUPTED));
        }
    }

    private static void stop(Process child) {
        child.destroy();
        child.onExit().join();
    }

    private static List<String> command(List<String> arguments) {
        List<String> words = new ArrayList<>();
        words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        words.removeIf(word ->
                word.startsWith("-XX:TieredStopAtLevel") || word.startsWith("-D" + CompilerChoice.FIRST_TIER_PROPERTY));
        words.add("-D" + PARENT_PROPERTY + "=" + ProcessHandle.current().pid());
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), Installation.MAIN_CLASS));
        words.addAll(arguments);
        return words;
    }
}
