package dev.lockstep.zoo;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.lockstep.cli.Lockstep;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.store.Capsule;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.ObjectMapper;

/**
 * Runs {@code lockstep explore PROTOCOL --jobs 1} on each sampled mutant, in a new JVM and with a limit on the CPU time of the whole
 * process. A mutant counts as killed only if the failing run passes on the unmutated code.
 */
@Command(name = "mutation-score", mixinStandardHelpOptions = true, showDefaultValues = true)
public final class MutationScore implements Callable<Integer> {

    private static final List<String> JVM_OPTIONS = List.of(
            "-XX:+UseSerialGC",
            "-Xms512m",
            "-Xmx2g",
            "-XX:Tier4InvocationThreshold=20000",
            "-XX:Tier4CompileThreshold=60000",
            "-XX:Tier4MinInvocationThreshold=2400",
            "-XX:Tier4BackEdgeThreshold=160000",
            "-XX:FreqInlineSize=100",
            "-XX:MaxInlineLevel=6",
            "-XX:InlineSmallCode=1200",
            "-XX:LoopUnrollLimit=0",
            "-XX:LoopOptsCount=5");
    private static final long POLL_MILLIS = 100;

    @Parameters(description = "a file that MutantSample wrote")
    private Path file = Path.of("working.json");

    @Option(names = "--only", description = "only mutants whose name contains a match of this")
    private Pattern only = Pattern.compile("");

    @Option(names = "--budget", description = "CPU seconds for each mutant, including JVM start and compilation")
    private double budget = 20;

    @Option(names = "--strategy", description = "strategy of lockstep explore, instead of its default")
    private @Nullable String strategy;

    /** Runs the command. */
    public static void main(String[] args) {
        System.exit(new CommandLine(new MutationScore()).execute(args));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Map<String, Integer> counts = new TreeMap<>();
        try (MutantCompiler compiler = new MutantCompiler()) {
            for (Mutant mutant : new ObjectMapper().readValue(file.toFile(), Mutant[].class)) {
                if (only.matcher(mutant.name()).find()) {
                    Result result = explore(MutantSample.protocols(mutant), compiler.compile(mutant));
                    counts.merge(result.verdict, 1, Integer::sum);
                    System.out.printf(
                            Locale.ROOT,
                            "%-46s %-11s %5.1f s  %s%n",
                            mutant.name(),
                            result.verdict,
                            result.cpuSeconds,
                            result.detail);
                }
            }
        }
        System.out.println(counts);
        return 0;
    }

    private record Result(String verdict, double cpuSeconds, String detail) {}

    private Result explore(List<String> protocols, Map<String, byte[]> classes)
            throws IOException, InterruptedException {
        Result result = explore(protocols.get(0), classes);
        return result.verdict.equals("survived") && protocols.size() > 1
                ? explore(protocols.subList(1, protocols.size()), classes)
                : result;
    }

    private Result explore(String protocol, Map<String, byte[]> classes) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("mutant");
        Process process = start(protocol, classes, directory);
        try {
            double cpuSeconds = 0;
            while (cpuSeconds < budget) {
                boolean hasEnded = process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS);
                cpuSeconds = process.info()
                        .totalCpuDuration()
                        .map(cpu -> cpu.toMillis() / 1e3)
                        .orElse(cpuSeconds);
                Optional<Path> capsule = capsule(directory);
                if (capsule.isPresent()) {
                    process.destroyForcibly().waitFor();
                    return verified(Capsule.read(capsule.get()), cpuSeconds);
                }
                if (hasEnded) {
                    return new Result("crashed", cpuSeconds, "exit code " + process.exitValue());
                }
            }
            return new Result("survived", cpuSeconds, "");
        } finally {
            process.destroyForcibly().waitFor();
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    private Process start(String protocol, Map<String, byte[]> classes, Path directory) throws IOException {
        Path classPath = directory.resolve("classes");
        for (Map.Entry<String, byte[]> mutated : classes.entrySet()) {
            Path classFile = classPath.resolve(mutated.getKey().replace('.', '/') + ".class");
            MoreFiles.createParentDirectories(classFile);
            Files.write(classFile, mutated.getValue());
        }
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JVM_OPTIONS);
        command.addAll(List.of("-cp", classPath + File.pathSeparator + System.getProperty("java.class.path")));
        command.addAll(List.of(Lockstep.class.getName(), "explore", protocol, "--jobs", "1", "--budget", "1h"));
        if (strategy != null) {
            command.addAll(List.of("--strategy", strategy));
        }
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    private static Optional<Path> capsule(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(path -> path.getFileName().toString().matches("capsule-.*\\.json"))
                    .findFirst();
        }
    }

    private static Result verified(Capsule capsule, double cpuSeconds) {
        return Runner.prepare(capsule.resolvedScenario(), capsule.seed())
                .findViolation(ProgressListener.NONE)
                .map(alarm -> new Result("false-alarm", cpuSeconds, alarm.text()))
                .orElseGet(() ->
                        new Result("killed", cpuSeconds, capsule.violation().invariant()));
    }
}
