package dev.lockstep.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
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
            "diff before after");

    @SuppressWarnings("NullAway.Init") // runAllCommands sets it
    private static ManualRun run;

    @BeforeAll
    static void runAllCommands(@TempDir Path directory) throws IOException, InterruptedException {
        run = ManualRun.of(Page.all(), commands(), directory);
    }

    static List<ManualCommand> commands() {
        return Page.all().stream()
                .flatMap(page -> ManualCommand.of(page).stream())
                .filter(command -> !Smaller.isParsedOnly(command.text()))
                .distinct()
                .toList();
    }

    static Stream<ManualCommand> commandsWithSamples() {
        return commands().stream().filter(command -> !command.sample().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("commands")
    void aCommandOfTheManualRuns(ManualCommand command) throws IOException {
        assertThat(run.exitCode(command)).as(run.transcript(command)).isEqualTo(FAIL.contains(command.text()) ? 1 : 0);
    }

    @ParameterizedTest
    @MethodSource("commandsWithSamples")
    void aSampleHasTheColumnsAndLabelsOfWhatIsPrinted(ManualCommand command) throws IOException {
        String printed = run.printed(command);
        assertThat(Shape.missing(command.sample(), printed.lines().toList()))
                .as(printed)
                .isEmpty();
    }
}
