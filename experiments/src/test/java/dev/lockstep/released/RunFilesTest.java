package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.bound;
import static dev.lockstep.released.ReleasedFiles.execute;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.RunFile;
import dev.lockstep.store.StoredScenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The results of single runs, simulated and on real threads, as each release wrote them. */
class RunFilesTest {

    @ParameterizedTest
    @CsvSource({"5e15499, 4", "8bb952b, 4", "72a7814, 5", "97b98fb04, 6", "149ff8f94, 8", "4c4e9e5ab, 10"})
    void aRunOpensWholeAndItsScenarioKeepsEveryField(String release, int revision) throws IOException {
        Path file = FORMATS.resolve(release + "/run/run.json");

        RunFile run = RunFile.read(file);

        assertWhole(tree(file), run);
        assertWhole(tree(file).path("scenario"), bound(run.scenario()));
        assertThat(StoredScenario.revisionOf(run.scenario())).isEqualTo(revision);
        assertThat(run.resolvedScenario().faults()).isEqualTo(run.faults());
    }

    @ParameterizedTest
    @CsvSource({"8bb952b, 3", "4c4e9e5ab, 9"})
    void theOperationHistoriesOfARunCanBeChecked(String release, int operations) {
        for (String name : List.of("history.jsonl", "history.edn")) {
            assertThat(execute(0, "check", FORMATS.resolve(release + "/run/" + name)))
                    .startsWith(operations + " operations");
        }
    }

    @Test
    void aRunWithANoteThatNoRunHasAnyMoreOpensWhole() throws IOException {
        Path file = FORMATS.resolve("4c4e9e5ab/noted/run/run.json");

        assertThat(tree(file).toString()).contains("CONSTANT_TIMES");
        assertWhole(tree(file), RunFile.read(file));
    }

    @Test
    void aResultOfRealThreadsOpensWhole() throws IOException {
        JsonNode stored = tree(FORMATS.resolve("4c4e9e5ab/real/run.json")).path("real");

        assertWhole(stored, LockstepMapper.json().bind(stored, RealResult.class));
    }

    @Test
    void theRecordedPausesOfRealThreadsCanBeInjected() {
        Scenario scenario = ScenarioTree.parse("{protocol: raft, pauses: pauses.yaml}")
                .readFrom(FORMATS.resolve("4c4e9e5ab/real/scenario.yaml"))
                .bind();

        assertThat(scenario.toYaml()).contains("2.584178865s", "338.763881ms");
    }
}
