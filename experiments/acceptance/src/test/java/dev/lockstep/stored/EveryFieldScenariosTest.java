package dev.lockstep.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.lockstep.check.ViolationFacts;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.protocol.AdministrativeAction;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdicts;
import dev.lockstep.shrink.ScenarioText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class EveryFieldScenariosTest {

    @Test
    void everyFieldOfScenariosAndResultsIsUsedAndReadBack(@TempDir Path directory) throws IOException {
        EveryFieldScenarios generator = new EveryFieldScenarios(directory);
        FieldCensus scenarios = EveryFieldScenarios.census();
        FieldCensus results = new FieldCensus(List.of(RunResult.class));
        LockstepMapper json = LockstepMapper.json();
        for (String template : EveryFieldScenarios.templates()) {
            for (long seed : List.of(EveryFieldScenarios.UNVARIED, EveryFieldScenarios.FULLY_VARIED)) {
                Scenario scenario = generator.scenario(template, seed);
                RunResult result = Runner.run(scenario, 1);
                scenarios.add(scenario);
                results.add(result);

                assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
                assertThatNoException().isThrownBy(() -> Scenario.fromYaml(ScenarioText.of(scenario)));
                String written = json.write(result);
                Class<?> actions = Protocols.named(scenario.protocol()).actions();
                assertThat(json.write(json.bind(
                                json.readTree(written), RunResult.class, AdministrativeAction.class, actions)))
                        .isEqualTo(written);
            }
        }

        // correct protocols do not violate the checks that state most of these facts
        ViolationFacts facts = new ViolationFacts(
                "rule", "site", List.of(1), List.of(2L), List.of(3L), List.of(4L), List.of("k"), List.of(5L), 6L, 7);
        assertThat(json.read(json.write(facts), ViolationFacts.class)).isEqualTo(facts);
        results.add(facts);

        // only a variant of a protocol may have extra options
        assertThat(scenarios.unused())
                .filteredOn(name -> !name.endsWith(".extra") && !name.equals("ExtraValue"))
                .as("missing from every-field.yaml")
                .isEmpty();
        assertThat(scenarios.constant())
                .as("need a second value in every-field.yaml")
                .isEmpty();
        assertThat(results.unused())
                .as("produced by no template of every-field.yaml")
                .isEmpty();
    }

    @Test
    void aQueueIgnoresDuplicatedResponses() {
        Scenario scenario = Scenario.fromYaml("{protocol: queue, duration: 3s, workload: {openLoop: {rate: 20}},"
                + " network: {ordering: DATAGRAM, duplication: {probability: 0.5}}}");

        Verdicts.assertPassed(Runner.run(scenario, 1));
    }

    private sealed interface Shape {}

    private record Line(int length, List<String> labels) implements Shape {}

    private record Dot() implements Shape {}

    @Test
    void theCensusReportsMissingAlternativesAndUnusedFields() {
        FieldCensus census = new FieldCensus(List.of(Shape.class));

        census.add(new Line(1, List.of()));

        assertThat(census.unused()).containsExactly(Dot.class.getSimpleName(), "EveryFieldScenariosTest.Line.labels");
        assertThat(census.constant()).containsExactly("EveryFieldScenariosTest.Line.length");
    }
}
