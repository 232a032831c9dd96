package dev.lockstep.released;

import static dev.lockstep.released.ReleasedFiles.FORMATS;
import static dev.lockstep.released.ReleasedFiles.assertWhole;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.scenario.FittedCosts;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.syntax.FormatHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The cost models of each release. */
class CostModelFilesTest {

    @ParameterizedTest
    @ValueSource(strings = {"8bb952b", "4c4e9e5ab"})
    void aMeasuredModelSuppliesItsCostsDiskAndProcess(String release) throws IOException {
        JsonNode scenario = ScenarioTree.of(using(release, "costs: measured, disk: measured, process: measured"))
                .toJson();

        for (String part : List.of("costs", "disk", "process")) {
            assertWhole(model(release, "measured").path(part), scenario.path(part));
            // no default supplies a further value
            assertWhole(scenario.path(part), model(release, "measured").path(part));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"97b98fb04", "4c4e9e5ab"})
    void fittedCostsOpenWholeAndApply(String release) throws IOException {
        JsonNode stored = model(release, "fitted");

        Scenario scenario = using(release, "costs: fitted");

        FittedCosts fit = FittedCosts.of(scenario).orElseThrow();
        assertWhole(stored, fit);
        assertThat(List.of(scenario.costs(), scenario.disk(), scenario.network().topology()))
                .containsExactly(fit.costs(), fit.disk(), fit.topology());
    }

    private static Scenario using(String release, String fields) {
        return ScenarioTree.parse("{protocol: raft, " + fields + "}")
                .readFrom(FORMATS.resolve(release + "/scenario.yaml"))
                .bind();
    }

    private static JsonNode model(String release, String name) throws IOException {
        String text = Files.readString(FORMATS.resolve(release + "/costs/" + name + ".yaml"));
        return FormatHeader.COSTS.removeFrom(name, LockstepMapper.yaml().readTree(text));
    }
}
