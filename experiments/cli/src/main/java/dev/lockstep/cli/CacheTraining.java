package dev.lockstep.cli;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The training run of the launcher's AOT cache: a short form of each everyday command. The cache has the classes that they load, and
 * knows the methods that they use. The JVM compiles those without profiling code, which would double their cost, until they are hot.
 */
final class CacheTraining {

    /** The launcher's only argument for this run. It is no part of the command line that users see. */
    static final String OPTION = "--train-cache";

    private static final String SCENARIO = """
            protocol: raft
            network: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}
            workload: {openLoop: {rate: 500}}
            faults: [crash: {node: leader, at: 4s, lasts: 1s}, degrade: {at: 7s, lasts: 1s, loss: 0.02}]
            duration: 10s
            """;

    private CacheTraining() {}

    /** Runs the commands, and returns the worst exit code. */
    static int execute(Terminal terminal) {
        try {
            Path directory = Files.createTempDirectory("lockstep-training");
            try {
                return executeIn(directory, terminal);
            } finally {
                MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int executeIn(Path directory, Terminal terminal) throws IOException {
        String file =
                Files.writeString(directory.resolve("scenario.yaml"), SCENARIO).toString();
        // the one format that needs no fonts
        String plot = directory.resolve("figure.svg") + ":x=seconds,y=throughput";
        return Stream.of(
                        List.of("run", file, "--plot", plot),
                        List.of("run", "raft", "--duration", "3s", "--json"),
                        List.of("run", "pbft", "--duration", "3s"),
                        List.of("run", "gossip", "--duration", "3s"),
                        List.of("sweep", "raft", "--duration", "2s", "--set", "nodes=3,5", "--seeds", "1..2"),
                        List.of(
                                "explore",
                                "raft",
                                "--seeds",
                                "1..12",
                                "--out",
                                directory.resolve("out").toString()))
                .map(command -> Stream.concat(command.stream(), Stream.of("--history", "none")))
                .mapToInt(words -> Lockstep.execute(words.toArray(String[]::new), terminal))
                .max()
                .orElseThrow();
    }
}
