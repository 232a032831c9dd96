package dev.lockstep.conformance;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tlc2.TLC;

/**
 * Follows a recorded run by a specification, a window of its events at a time. Each window begins with the state that the
 * one before it has ended with, so that a run may be of any length.
 */
final class TraceCheck {

    private static final int WINDOW = 400;
    private static final int HELD = 0;
    private static final Pattern STATE =
            Pattern.compile("\"state at the end\"\\s*(.*?)\\s*\"all of it\"", Pattern.DOTALL);
    private static final Pattern POSITION = Pattern.compile("position = (\\d+)");

    private final String module;
    private final List<String> specifications;
    private final Map<String, String> constants;
    private final List<String> invariants;
    private final Path folder;

    /**
     * A check.
     *
     * @param module the specification of recorded runs; it extends {@code Recorded}
     * @param specifications all modules, which are resources of the tests
     * @param constants their constants
     * @param invariants what must hold after each event
     * @param folder to work in
     */
    TraceCheck(
            String module,
            List<String> specifications,
            Map<String, String> constants,
            List<String> invariants,
            Path folder) {
        this.module = module;
        this.specifications = specifications;
        this.constants = constants;
        this.invariants = invariants;
        this.folder = folder;
    }

    /**
     * What a specification says of a run.
     *
     * @param followed number of events that it allows, from the first one on
     * @param output of TLC, on the last window
     */
    record Verdict(int followed, boolean accepted, String output) {}

    /** Follows the events from a state on, both as TLA+ writes them. */
    Verdict follow(String start, List<String> events) {
        String state = start;
        String output = "";
        for (int from = 0; from < events.size(); from += WINDOW) {
            List<String> window = events.subList(from, Math.min(from + WINDOW, events.size()));
            write(state, window);
            Process tlc = start();
            output = outputOf(tlc);
            Matcher end = STATE.matcher(output);
            if (exitCode(tlc) != HELD || !end.find()) {
                return new Verdict(from + lastPosition(output) - 1, false, output);
            }
            state = end.group(1);
        }
        return new Verdict(events.size(), true, output);
    }

    /** The position of the first event of a kind. */
    static int firstOf(List<String> events, String kind) {
        int first = 0;
        while (!events.get(first).contains(Tla.text(kind))) {
            first++;
        }
        return first;
    }

    private void write(String state, List<String> window) {
        try {
            for (String specification : specifications) {
                try (InputStream text = TraceCheck.class.getResourceAsStream("/tla/" + specification + ".tla")) {
                    Files.write(folder.resolve(specification + ".tla"), text.readAllBytes());
                }
            }
            Files.writeString(
                    folder.resolve("Recorded.tla"),
                    "---- MODULE Recorded ----\nEXTENDS Integers, Sequences, TLC\nStart == " + state + "\nTrace == <<\n"
                            + String.join(",\n", window) + "\n>>\n====\n");
            List<String> configuration = new ArrayList<>(List.of("INIT Begin", "NEXT Next", "CONSTANTS"));
            constants.forEach((name, value) -> configuration.add("  " + name + " = " + value));
            invariants.forEach(name -> configuration.add("INVARIANT " + name));
            Files.write(folder.resolve(module + ".cfg"), configuration);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** TLC keeps its state in statics, so each window has a process of its own. */
    private Process start() {
        try {
            Path jar = Path.of(TLC.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            return new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-Djava.io.tmpdir=" + folder,
                            "-cp",
                            jar.toString(),
                            TLC.class.getName(),
                            "-metadir",
                            folder.resolve("states").toString(),
                            module)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException | java.net.URISyntaxException e) {
            throw new IllegalStateException("TLC does not start", e);
        }
    }

    private static String outputOf(Process process) {
        try (InputStream output = process.getInputStream()) {
            return new String(output.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int exitCode(Process process) {
        try {
            return process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for TLC", e);
        }
    }

    /** The position in the last state of the behaviour that TLC prints when it cannot go on. */
    private static int lastPosition(String output) {
        int last = 1;
        for (Matcher position = POSITION.matcher(output); position.find(); ) {
            last = Integer.parseInt(position.group(1));
        }
        return last;
    }
}
