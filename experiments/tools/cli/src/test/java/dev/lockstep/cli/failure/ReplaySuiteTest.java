package dev.lockstep.cli.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.progress.ConsoleProgress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplaySuiteTest {

    @Test
    void theProgressCoversTheWholeSuite(@TempDir Path directory) {
        List<Path> unreadable = List.of(directory.resolve("capsule-1.json"), directory.resolve("capsule-2.json"));
        ConsoleProgress progress = new ConsoleProgress("replay");
        List<Double> fractions = new ArrayList<>();

        ReplaySuite.replay(
                unreadable,
                new ArrayList<>(),
                progress,
                line -> fractions.add(progress.work().done() / progress.work().total()));

        assertThat(fractions).containsExactly(0.5, 1.0);
    }
}
