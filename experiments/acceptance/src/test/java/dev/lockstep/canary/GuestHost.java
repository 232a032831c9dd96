package dev.lockstep.canary;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.lockstep.cli.Verbose;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.example.logstore.LogLibrary;
import org.example.logstore.LogServer;
import org.example.logstore.LogStore;

/** The columns of {@link GuestMatrixTest}: the ways to run the {@link LogStore} from the command line. */
enum GuestHost {
    SERVER,
    SERVER_ON_MACHINES,
    SERVER_WATCHED,
    SERVER_ON_PROCESSES,
    LIBRARY,
    /** Two groups share the machines. */
    LIBRARY_ON_MACHINES,
    LIBRARY_WATCHED,
    LIBRARY_ON_REAL_THREADS;

    boolean isServer() {
        return compareTo(LIBRARY) < 0;
    }

    boolean isRealTime() {
        return this == SERVER_ON_PROCESSES || this == LIBRARY_ON_REAL_THREADS;
    }

    boolean hasMachines() {
        return this == SERVER_ON_MACHINES || this == LIBRARY_ON_MACHINES;
    }

    boolean isWatched() {
        return this == SERVER_WATCHED || this == LIBRARY_WATCHED;
    }

    int groups() {
        return this == LIBRARY_ON_MACHINES ? 2 : 1;
    }

    /** Copies the store into a package that is not on the class path, like the classes of a user's project. */
    static void install(Path classes, boolean hasDefects) throws IOException {
        String directory = LogStore.class.getPackageName().replace('.', '/');
        Path target = Files.createDirectories(classes.resolve(renamed(directory)));
        try (Stream<Path> files =
                Files.list(Path.of(URI.create(Resources.getResource(directory).toString())))) {
            for (Path file : files.toList()) {
                String bytes = renamed(Files.readString(file, ISO_8859_1))
                        .replace(LogStore.DEFECTS_ON, LogStore.DEFECTS_ON.replace('1', hasDefects ? '1' : '0'));
                Files.writeString(target.resolve(file.getFileName()), bytes, ISO_8859_1);
            }
        }
        Path services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("dev.lockstep.protocol.Protocol"), renamed(LogLibrary.class.getName()));
    }

    private static String renamed(String text) {
        return text.replace("logstore", "userland");
    }

    /**
     * Runs the store.
     *
     * @param installed loads its classes from one directory; cells share it, so that they are rewritten only once
     * @param directory an empty directory for the files of the run
     * @param fields the scenario, except for its protocol and options
     */
    Report test(URLClassLoader installed, Path directory, String settings, String fields) throws Exception {
        Path classes = isWatched() ? directory.resolve("classes") : Path.of(installed.getURLs()[0].toURI());
        String system = isServer()
                ? "protocol: server\noptions: {jars: ['%s'], mainClass: %s, arguments: ['${id}', '%s'], client: {className: %s}}\n"
                        .formatted(
                                classes,
                                renamed(LogServer.class.getName()),
                                settings,
                                renamed(LogServer.Client.class.getName()))
                : "protocol: log-library\noptions: {settings: '%s'}\n".formatted(settings);
        Path file = Files.writeString(directory.resolve("canary.yaml"), "name: log-store\n" + system + fields);
        List<String> words = new ArrayList<>(List.of(isRealTime() ? "real" : "run", file.toString()));
        if (this == LIBRARY_WATCHED) {
            words.addAll(List.of("--with", classes.toString()));
        }
        if (this == SERVER_ON_PROCESSES) {
            words.addAll(List.of("--jvm-option=-XX:TieredStopAtLevel=1", "--jvm-option=-XX:+UseSerialGC"));
        } else if (isRealTime()) {
            words.addAll(List.of("--warm-up=1ms", "--no-sampling", "--no-leak-check"));
        } else if (isWatched()) {
            words.add("--watch");
            return afterRecompiling(classes, words.toArray(String[]::new));
        }
        Thread thread = Thread.currentThread();
        ClassLoader previous = thread.getContextClassLoader();
        thread.setContextClassLoader(isServer() ? previous : installed);
        try {
            return Commands.lockstep(words.toArray(String[]::new));
        } finally {
            thread.setContextClassLoader(previous);
        }
    }

    /** Watches the store without its defects, and returns the run that follows once they are compiled in. */
    private static Report afterRecompiling(Path classes, String[] words) throws Exception {
        install(classes, false);
        BlockingQueue<String> runs = new LinkedBlockingQueue<>();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream() {
            @Override
            public synchronized void flush() {
                if (toString(UTF_8).contains("watch: watching")) {
                    runs.add(toString(UTF_8));
                    reset();
                }
            }
        };
        PrintStream stream = new PrintStream(bytes, true, UTF_8);
        Thread watch = new Thread(() -> Verbose.execute(words, stream, stream), "watch");
        watch.start();
        try {
            assertThat(runs.poll(2, TimeUnit.MINUTES)).containsPattern("run 1 (finished|UNDECIDED)");
            install(classes, true);
            String text = runs.poll(2, TimeUnit.MINUTES);
            assertThat(text)
                    .as("the run after the recompilation")
                    .containsPattern("run \\d+ (finished|UNDECIDED|FAILED)");
            return new Report(text.contains("FAILED: a check failed"), text);
        } finally {
            watch.interrupt();
            watch.join();
        }
    }
}
