package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static dev.lockstep.released.ReleasedFiles.bound;
import static dev.lockstep.released.ReleasedFiles.copy;
import static dev.lockstep.released.ReleasedFiles.editTree;
import static dev.lockstep.released.ReleasedFiles.execute;
import static dev.lockstep.released.ReleasedFiles.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.bench.Baseline;
import dev.lockstep.bench.BaselineCase;
import dev.lockstep.bench.SavedBaseline;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The baselines of each release. */
class BaselineFilesTest {

    @ParameterizedTest
    @CsvSource({
        "5e15499, 2, 1",
        "8bb952b, 2, 1",
        "dc2fe39, 3, 1",
        "97b98fb04, 4, 6",
        "f70e39b19, 5, 7",
        "4c4e9e5ab, 6, 10"
    })
    void aBaselineOpensWholeWithItsRevision(String release, int version, int revision) throws IOException {
        Path file = FORMATS.resolve(release + "/baseline.json");

        Baseline baseline = Baseline.read(file);

        assertWhole(((ObjectNode) tree(file)).without("scenario"), baseline);
        assertWhole(
                tree(file).at("/cases/0/scenario"),
                bound(baseline.cases().get(0).scenario()));
        assertThat(baseline.formatVersion()).isEqualTo(version);
        assertThat(baseline.runtimeRevisions()).containsExactly(revision);
    }

    @Test
    void aBaselineFindsTheScenarioFromWhichItWasSaved() {
        SavedBaseline saved = SavedBaseline.read(FORMATS.resolve("4c4e9e5ab/baseline.json"));

        assertThat(saved.toJson().at("/scenario/location/file").asString("")).endsWith("small.yaml");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5e15499", "8bb952b", "dc2fe39", "97b98fb04", "f70e39b19", "4c4e9e5ab"})
    void aBaselineIsComparedOnlyIfItsRunsRepeat(String release) {
        Path file = FORMATS.resolve(release + "/baseline.json");
        BaselineCase stored = Baseline.read(file).cases().get(0);
        boolean repeats = stored.runs().stream()
                .allMatch(run -> currentFingerprint(stored, run.seed()).equals(run.fingerprint()));

        String output = execute(repeats ? 0 : 1, "baseline", "compare", file);

        assertThat(output.contains("NOT COMPARED")).as(output).isEqualTo(!repeats);
        assertThat(output).doesNotContain("REGRESSION");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5e15499", "8bb952b", "dc2fe39", "97b98fb04"})
    void aBaselineWithoutAGateGatesOnAllMetrics(String release, @TempDir Path directory) throws IOException {
        copy(release + "/baseline.json", directory);
        Path file = directory.resolve("baseline.json");
        BaselineCase stored = Baseline.read(file).cases().get(0);
        // as if its runs repeated, and a metric that is no headline had become worse
        editTree(file, baseline -> {
            for (JsonNode run : baseline.at("/cases/0/runs")) {
                ((ObjectNode) run)
                        .put(
                                "fingerprint",
                                currentFingerprint(stored, run.path("seed").asLong(0)));
                run.withObjectProperty("figures").put("messages", 1);
            }
        });

        assertThat(execute(1, "baseline", "compare", file))
                .containsPattern("messages[a-z ]* 1 .* WORSE")
                .contains("gates on all metrics");
    }

    private static String currentFingerprint(BaselineCase stored, long seed) {
        JsonNode written = stored.written();
        Scenario scenario = written == null
                ? bound(stored.scenario())
                : ScenarioTree.of(written).bind();
        return Runner.run(scenario, seed).fingerprint();
    }
}
