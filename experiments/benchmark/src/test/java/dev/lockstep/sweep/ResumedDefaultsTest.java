package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ResumedDefaultsTest {

    @ParameterizedTest
    @CsvSource({"4, 5", "5, 5", "4, 6", "6, 6", "7, 7"})
    void aSweepResumesWithTheDefaultLoadThatItsReleaseChose(int revision, int release, @TempDir Path directory) {
        ScenarioTree written =
                ScenarioTree.parse("{protocol: broadcast, nodes: 152, runtimeRevision: " + revision + "}");
        ScenarioTree begun = written.asOfRelease(release);
        SweepFolder.create(directory, Sweep.of(begun).prepare().plan()).close();

        assertThat(StoredSweep.resumedBase(directory, written).bind().workload())
                .isEqualTo(begun.bind().workload());
    }
}
