package dev.lockstep.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.cli.run.CompilerChoice.LongRunException;
import dev.lockstep.data.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerChoiceTest {

    private Path file;

    @BeforeEach
    void nameTheList(@TempDir Path directory) {
        file = directory.resolve("short-scenarios");
    }

    private CompilerChoice choice(String scenario, boolean isFirstTierOnly) {
        return new CompilerChoice(new ShortScenarios(file), scenario, isFirstTierOnly);
    }

    @Test
    void aScenarioIsListedOnlyWhileItsLastRunWasShort() throws IOException {
        choice("/a b.yaml", false).completed(0.5);
        choice("/c.yaml", false).completed(0.5);
        choice("/a b.yaml", true).completed(0.4);
        assertThat(Files.readAllLines(file)).containsExactly("/a b.yaml", "/c.yaml");

        choice("/a b.yaml", true).completed(3.5);
        assertThat(Files.readAllLines(file)).containsExactly("/c.yaml");
    }

    @Test
    void aShortRunIsListedAlthoughProfilingForTheOptimizingCompilerSlowedIt() throws IOException {
        // ten seconds of Raft take about 1 s with the first tier alone, and up to 2.2 s with both compilers
        choice("/a", false).completed(2.2);

        assertThat(Files.readAllLines(file)).containsExactly("/a");
    }

    @Test
    void theOldestScenarioLeavesAFullList() throws IOException {
        Files.writeString(file, "/oldest\n" + "/other\n".repeat(ShortScenarios.CAPACITY - 1));

        choice("/newest", false).completed(0.5);

        assertThat(Files.readAllLines(file))
                .hasSize(ShortScenarios.CAPACITY)
                .endsWith("/newest")
                .doesNotContain("/oldest");
    }

    @Test
    void aListThatCannotBeReadDoesNotFailTheRun() throws IOException {
        Files.createDirectory(file);

        assertThatCode(() -> choice("/a", false).completed(0.5)).doesNotThrowAnyException();
    }

    @Test
    void aRunWithMuchLeftToDoIsRestartedAndLeavesTheList() {
        choice("/a", false).completed(0.5);

        assertThatThrownBy(() -> choice("/a", true).listener(() -> 4.1).reached(1, 10, 0))
                .isInstanceOf(LongRunException.class);
        assertThat(file).isEmptyFile();
    }

    @Test
    void aRunThatHasNotReachedItsFirstReportIsRestartedToo() {
        assertThatThrownBy(() -> choice("/a", true).listener(() -> 4.1).poll()).isInstanceOf(LongRunException.class);
    }

    @Test
    void aRunThatHasReadAStreamIsNotRestarted() {
        CompilerChoice choice = choice("/a", true);
        choice.trackingInputs(() -> TextFiles.exists(file));
        assertThatThrownBy(() -> choice.listener(() -> 4.1).poll()).isInstanceOf(LongRunException.class);

        choice.trackingInputs(() -> TextFiles.exists(Path.of("-")));
        assertThatCode(() -> choice.listener(() -> 4.1).poll()).doesNotThrowAnyException();
    }

    @Test
    void severalRunsAreRestartedAtOnceAndLeaveTheScenarioListed() throws IOException {
        choice("/a", false).completed(0.5);

        assertThatThrownBy(choice("/a", true)::beforeSeveralRuns).isInstanceOf(LongRunException.class);
        assertThatCode(choice("/a", false)::beforeSeveralRuns).doesNotThrowAnyException();
        assertThat(Files.readAllLines(file)).containsExactly("/a");
    }

    @Test
    void aRunContinuesIfItHasJustBegunIsNearlyDoneOrHasTheOptimizingCompiler() {
        assertThatCode(() -> {
                    choice("/a", true).listener(() -> 1).reached(1, 1_000, 0);
                    choice("/a", true).listener(() -> 5).reached(5, 10, 0);
                    choice("/a", false).listener(() -> 60).reached(1, 10, 0);
                })
                .doesNotThrowAnyException();
    }
}
