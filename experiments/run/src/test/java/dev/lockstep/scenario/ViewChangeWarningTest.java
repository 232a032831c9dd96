package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.engine.EarlyWarnings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ViewChangeWarningTest {

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse(
                        "{protocol: pbft, nodes: 20, clients: 2, duration: 30s, costs: {receiveMessage: 10ms},"
                                + " workload: {openLoop: {rate: 0.2}}, checks: {watchdog: null},"
                                + " faults: [crash: {node: 0, at: 500ms}]}")
                .with(List.of(assignments))
                .bind();
    }

    @Test
    void namesTheWorkAndBothOptions() {
        assertThat(EarlyWarnings.of(List.of(scenario())))
                .singleElement()
                .asString()
                .contains("3.42 s for 342 acknowledgments", "viewChangeTimeout and options.statusInterval to 6s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"faults=[]", "options.authentication=SIGNATURES", "groups=2"})
    void isAbsentWithoutSoManyAcknowledgments(String assignment) {
        assertThat(EarlyWarnings.of(List.of(scenario(assignment)))).isEmpty();
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"2s, true", "6s, false"})
    void appearsIfTheFirstViewChangeFails(String timeout, boolean fails) {
        Scenario scenario = scenario("options={viewChangeTimeout: " + timeout + ", statusInterval: " + timeout + "}");

        assertThat(EarlyWarnings.of(List.of(scenario))).hasSize(fails ? 1 : 0);
        assertThat(Runner.run(scenario, 1).measures().get("highestView").longValue() != 1)
                .isEqualTo(fails);
    }
}
