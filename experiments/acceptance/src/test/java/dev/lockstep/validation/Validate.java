package dev.lockstep.validation;

import com.google.common.base.Throwables;
import dev.lockstep.data.JsonMappers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The command line of the validation harness; see docs/evidence/validation-etcd-serf.md. */
@Command(
        name = "Validate",
        description = "Measures a real etcd or Serf cluster on loopback, and prints it beside Lockstep's prediction.",
        subcommands = IncidentCommand.class,
        sortOptions = false)
public final class Validate implements Callable<Integer> {

    static final ObjectMapper JSON = JsonMappers.builder()
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .build();

    /** The real samples of a measurement, as {@code --save} writes them. */
    record Recording(Measurement measurement, Setup setup, Samples samples) {}

    @Parameters(arity = "0..1", paramLabel = "MEASUREMENT", description = "One of ${COMPLETION-CANDIDATES}.")
    private @Nullable Measurement measurement;

    @Option(names = "--members", description = "Cluster size. Default: 3 for etcd, 8 for Serf.")
    private @Nullable Integer members;

    @Option(names = "--rtt", description = "Round-trip time between members, in ms. Default: ${DEFAULT-VALUE}.")
    private int rtt = 80;

    @Option(names = "--heartbeat-interval", description = "etcd's setting, in ms. Default: ${DEFAULT-VALUE}.")
    private int heartbeat = 100;

    @Option(names = "--election-timeout", description = "etcd's setting, in ms. Default: ${DEFAULT-VALUE}.")
    private int electionTimeout = 1_000;

    @Option(names = "--pre-vote", description = "Enable etcd's pre-vote.")
    private boolean preVote;

    @Option(names = "--profile", description = "Serf's timing profile, lan or wan. Default: ${DEFAULT-VALUE}.")
    private String profile = "lan";

    @Option(names = "--rate", description = "etcd operations per second. Default: 100 reads or 40 writes.")
    private @Nullable Integer rate;

    @Option(names = "--samples", description = "Real operations, events or kills to measure.")
    private @Nullable Integer samples;

    @Option(names = "--parallel", description = "Real clusters to run at a time. Default: ${DEFAULT-VALUE}.")
    private int parallel = 1;

    @Option(names = "--save", paramLabel = "FILE", description = "Write the real samples to this file.")
    private @Nullable Path save;

    @Option(names = "--load", paramLabel = "PATH", description = "Use saved samples: a file, or a directory of them.")
    private @Nullable Path load;

    @Option(names = "--runs", description = "Simulations per prediction. Default: 5 to 1,000, by measurement.")
    private @Nullable Integer runs;

    @Spec
    private CommandSpec spec;

    @Option(names = "--help", usageHelp = true, description = "Show this help.")
    boolean help;

    public static void main(String[] args) {
        System.exit(new CommandLine(new Validate())
                .setExecutionExceptionHandler((exception, command, parsed) -> {
                    Throwable cause = Throwables.getRootCause(exception);
                    command.getErr().println(cause instanceof RuntimeException ? cause.getMessage() : cause);
                    return 2;
                })
                .execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        Setup.require(runs == null || runs >= 1, "runs=" + runs + " must be at least 1");
        if (load != null) {
            Setup.require(
                    measurement == null
                            && spec.commandLine().getParseResult().matchedOptions().stream()
                                    .allMatch(option ->
                                            List.of("--load", "--runs").contains(option.longestName())),
                    "--load takes the measurement and its settings from the file; only --runs can be combined with it");
            compareSaved(recordings(load));
            return 0;
        }
        if (measurement == null) {
            throw new IllegalArgumentException("give --load or a measurement: " + List.of(Measurement.values()));
        }
        requireWritable("save", save);
        Recording recording = record(measurement);
        if (save != null) {
            JSON.writeValue(save.toFile(), recording);
        }
        compare(recording);
        return 0;
    }

    static void requireWritable(String option, @Nullable Path file) {
        Setup.require(
                file == null
                        || (!Files.isDirectory(file)
                                && Files.isDirectory(file.toAbsolutePath().getParent())),
                option + "=" + file + " must be a file in an existing directory");
    }

    private void compareSaved(List<Path> files) {
        List<IncidentRecording> incidents = new ArrayList<>();
        for (Path file : files) {
            if (read(file, JsonNode.class).has("incident")) {
                incidents.add(read(file, IncidentRecording.class));
            } else {
                compare(read(file));
            }
        }
        if (!incidents.isEmpty()) {
            System.out.println(Comparison.INCIDENT_HEADER);
        }
        for (IncidentRecording real : incidents) {
            System.out.println(real.compare(Objects.requireNonNullElse(runs, IncidentPrediction.RUNS)));
        }
    }

    private static List<Path> recordings(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> files = Files.list(path)) {
            List<Path> found = files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .toList();
            Setup.require(!found.isEmpty(), "load=" + path + " must contain a .json file");
            return found;
        }
    }

    static Recording read(Path file) {
        return read(file, Recording.class);
    }

    static <T> T read(Path file, Class<T> type) {
        try {
            return JSON.readValue(file.toFile(), type);
        } catch (JacksonException e) {
            throw new IllegalArgumentException("load=" + file + " must be a file written by --save: "
                    + String.valueOf(Throwables.getRootCause(e).getMessage())
                            .lines()
                            .findFirst()
                            .orElse(""));
        }
    }

    private void compare(Recording real) {
        System.out.println(real.measurement().describe(real.setup()));
        System.out.println(table(real, null));
        for (Machine machine : real.samples().machines()) {
            System.out.println("with this machine's costs: " + machine);
            System.out.println(table(real, machine));
        }
    }

    private String table(Recording real, @Nullable Machine machine) {
        Samples predicted = new Prediction(real.measurement(), real.setup(), machine)
                .simulate(Objects.requireNonNullElse(runs, real.measurement().runs));
        return Comparison.table(real.samples(), predicted);
    }

    private Recording record(Measurement measurement) throws InterruptedException, ExecutionException {
        Setup setup = new Setup(
                Objects.requireNonNullElse(members, measurement.members),
                rtt,
                heartbeat,
                electionTimeout,
                preVote,
                profile,
                Objects.requireNonNullElse(rate, measurement.rate));
        int count = Objects.requireNonNullElse(samples, measurement.samples);
        Setup.require(count >= 1, "samples=" + count + " must be at least 1");
        Setup.require(parallel >= 1, "parallel=" + parallel + " must be at least 1");
        int perCluster = measurement.samplesPerCluster();
        int clusters = (count - 1) / perCluster + 1;
        ExecutorService executor = Executors.newFixedThreadPool(parallel);
        try {
            CompletionService<Samples> results = new ExecutorCompletionService<>(executor);
            for (int i = 0; i < clusters; i++) {
                int share = Math.min(perCluster, count - i * perCluster);
                var _ = results.submit(() -> measurement.measure(setup, share));
            }
            Samples all = new Samples();
            for (int i = 1; i <= clusters; i++) {
                all.addAll(results.take().get());
                System.err.println("measured cluster " + i + " of " + clusters);
            }
            return new Recording(measurement, setup, all);
        } finally {
            executor.shutdownNow();
        }
    }
}
