package dev.lockstep.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.golden.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Runs a file of {@code src/test/resources/traces}: {@code #} comments and {@link TraceCluster} commands, each followed by its indented
 * output. The first command is {@code cluster REPLICAS FEATURE...}. In the output, {@code n0 -> n1} is a delivered message, {@code n0 -x
 * n1} a dropped one, and {@code n1:} an event. {@code .ci/rewrite-golden} replaces the output in the files.
 */
public final class GoldenTrace {

    private static final String INDENT = "    ";

    private GoldenTrace() {}

    /** The trace files of a protocol. */
    public static List<Path> files(String protocol) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/traces", protocol))) {
            return files.filter(file -> file.toString().endsWith(".txt"))
                    .sorted()
                    .toList();
        }
    }

    /** Runs a trace on the cluster that {@code factory} creates from the number of replicas and the features. */
    public static void verify(Path file, BiFunction<Integer, List<String>, TraceCluster<?>> factory)
            throws IOException {
        Golden.verifyFile(file, run(file, factory));
    }

    private static String run(Path file, BiFunction<Integer, List<String>, TraceCluster<?>> factory)
            throws IOException {
        StringBuilder trace = new StringBuilder();
        TraceCluster<?> cluster = null;
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith(INDENT)) {
                continue;
            }
            trace.append(line).append('\n');
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            List<String> words = List.of(line.split(" +"));
            try {
                if (cluster == null) {
                    assertThat(line).as("the first command").startsWith("cluster ");
                    cluster = factory.apply(Integer.valueOf(words.get(1)), words.subList(2, words.size()));
                } else {
                    cluster.execute(words)
                            .forEach(output ->
                                    trace.append(INDENT).append(output).append('\n'));
                }
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(file + ": " + line + ": " + e.getMessage() + "\nTrace so far:\n" + trace, e);
            }
        }
        return trace.toString();
    }
}
