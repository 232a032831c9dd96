package dev.lockstep.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.shrink.ScenarioText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenario that {@code shrink} prints keeps the arbitrary strings in the options of a server. */
final class ServerScenarioTextTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"7000", "3.9", "3.9.5", "010", "0x1F", "1e3", "1e999", "true", "NULL", "no", "a: b", "a,b", "{a}"
            })
    void aStringIsReadBackAsKeyAndAsValue(String text) {
        Scenario scenario = Scenario.fromYaml(
                "{name: s, protocol: server, options: {properties: {'TEXT': 'TEXT'}}}".replace("TEXT", text));

        assertThat(Scenario.fromYaml("name: s\n" + ScenarioText.of(scenario))).isEqualTo(scenario);
    }

    @ParameterizedTest
    @ValueSource(strings = {"7000", "-1", "12345678901234567890123", "true", "false", "010", "3.9.5"})
    void integersAndBooleansNeedNoQuotes(String text) {
        String yaml = "{name: s, protocol: server, options: {variables: {a: X}, arguments: [X], properties: {a: X},"
                + " files: {a: X}, client: {settings: {a: X}}}}";

        assertThat(Scenario.fromYaml(yaml.replace("X", text)))
                .isEqualTo(Scenario.fromYaml(yaml.replace("X", "'" + text + "'")));
    }

    @Test
    void anUnquotedDecimalIsRejectedBecauseItMayHaveLostZeros() {
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: server, options: {variables: {version: 3.10}}}"))
                .hasMessageEndingWith("must be a string; put it in quotes");
    }
}
