package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Executes the commands of the manual in page order, because later commands read the files of earlier ones. */
@Tag("full")
class ManualTest {

    /** Command lines whose runs break a check on purpose, or find a difference. */
    private static final Set<String> FAIL = Set.of(
            "run raft-under-faults --threshold \"latency.p99 < 50ms over 5s\" --threshold \"throughput >= 500 over 10s\"",
            "run gossip --set checks.linearizability=true --seed 7",
            "replay capsule-gossip-seed-7.json",
            "run leases.yaml",
            "replay capsule-leases-seed-1.json",
            "shrink capsule-leases-seed-1.json --out regressions",
            "replay --all regressions",
            "run twins.yaml",
            "run pbft-recovery --set experiment.recovery=false",
            "check register.edn",
            "bench --quick --case raft-throughput --set \"costs={receiveMessage: 60us, sendMessage: 60us}\"",
            "diff before after");

    @TempDir
    private static Path folder;

    private static final Map<ManualCommand, Integer> NUMBERS = new LinkedHashMap<>();

    @BeforeAll
    static void runAllCommands() throws IOException, InterruptedException {
        for (Page page : Page.all()) {
            ManualCommand.of(page).stream()
                    .filter(command -> !Smaller.isParsedOnly(command.text()))
                    .forEach(command -> NUMBERS.putIfAbsent(command, NUMBERS.size()));
            for (Page.Block block : page.blocks()) {
                writeFile(block.lines());
            }
        }
        List<String> lines = NUMBERS.keySet().stream()
                .map(command -> Smaller.command(command.text()))
                .toList();
        Files.write(folder.resolve(CommandRunner.COMMANDS), lines);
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
        // the history of the manual is the one below the working folder
        builder.environment().remove("LOCKSTEP_HISTORY");
        Process process = builder.directory(folder.toFile())
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        // a command that reads standard input must see its end instead of waiting
        process.getOutputStream().close();
        assertThat(process.waitFor()).isZero();
    }

    static Set<ManualCommand> commands() {
        return NUMBERS.keySet();
    }

    static Stream<ManualCommand> commandsWithSamples() {
        return NUMBERS.keySet().stream().filter(command -> !command.sample().isEmpty());
    }

    static Stream<ManualCommand> commandsWithSamplesInTheReadme() {
        return commandsWithSamples().filter(command -> command.page().equals("README.md"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void aCommandOfTheManualRuns(ManualCommand command) throws IOException {
        String code = Files.readString(file(command, ".code"));
        assertThat(code)
                .as(Smaller.command(command.text()) + "\n" + Files.readString(file(command, ".err"))
                        + Files.readString(file(command, ".out")))
                .isEqualTo(FAIL.contains(command.text()) ? "1" : "0");
    }

    @ParameterizedTest
    @MethodSource("commandsWithSamples")
    void aSampleHasTheColumnsAndLabelsOfWhatIsPrinted(ManualCommand command) throws IOException {
        List<String> printed = Files.readAllLines(file(command, ".out"));
        assertThat(Shape.missing(command.sample(), printed))
                .as(String.join("\n", printed))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("commandsWithSamplesInTheReadme")
    void aSampleOfTheReadmeQuotesWhatIsPrinted(ManualCommand command) throws IOException {
        String printed = Files.readString(file(command, ".out"));
        assertThat(Quotation.mismatch(String.join("\n", command.sample()), printed))
                .as(printed)
                .isEmpty();
    }

    /** Writes a scenario under its name, and a history or a sweep under the one in its first line, a comment. */
    private static void writeFile(List<String> lines) throws IOException {
        if (lines.get(0).matches("; \\S+\\.edn|# \\S+\\.yaml")) {
            Files.write(folder.resolve(lines.get(0).substring(2)), lines);
        }
        boolean isScenario = lines.stream().anyMatch(line -> line.matches("(protocol|preset): .*"));
        if (isScenario && lines.get(0).startsWith("name: ")) {
            String name = lines.get(0).substring("name: ".length());
            Files.write(folder.resolve(name + ".yaml"), lines);
        }
    }

    private static Path file(ManualCommand command, String ending) {
        return folder.resolve(NUMBERS.get(command) + ending);
    }

    private static String absoluteClassPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .reduce((first, second) -> first + File.pathSeparator + second)
                .orElseThrow();
    }
}
