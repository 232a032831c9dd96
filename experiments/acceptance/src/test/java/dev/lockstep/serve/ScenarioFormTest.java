package dev.lockstep.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Maps;
import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.scenario.settings.ScenarioSchema;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScenarioFormTest {

    @Test
    void aRequestCannotNameAScenarioByItsClass() {
        assertThatThrownBy(() -> ScenarioForm.check(
                        new ScenarioForm.RunRequest("dev.lockstep.catalog.RaftQuorums", Map.of(), null, null)))
                .hasMessageContaining("is unknown");
    }

    @Test
    void aLinkModelComesOnlyFromTheClassPathOfTheServer() {
        assertThat(modelError("{type: org.example.Orbit}")).contains("must be a class on the class path");
        assertThat(modelError("{type: ../Orbit.class}")).contains("must be a class on the class path");
        assertThat(modelError("{type: org.example.Orbit, classPath: [..]}")).contains("classPath");
        assertThat(modelError("{type: java.lang.String}")).contains("must implement");
    }

    private static String modelError(String model) {
        return ScenarioForm.check(new ScenarioForm.RunRequest("raft", Map.of("network.model", model), null, null))
                .mistakes()
                .get(0)
                .message();
    }

    @Test
    void enumsAndBooleansHaveChoicesAtAnyDepth() {
        ScenarioForm.Fields form =
                ScenarioForm.fields("raft-across-regions", null, new FieldChoices(ScenarioSchema.create()));

        assertThat(form.choices().get("faults.0.crash.disk")).contains("LOSE_UNSYNCED");
        assertThat(form.choices().get("options.elections.preVote")).containsExactly("true", "false");
        assertThat(form.choices()).doesNotContainKeys("nodes", "duration", "faults.0.crash.node");
        form.fields().forEach((path, value) -> {
            if (value.matches("true|false|[A-Z_]+")) {
                assertThat(form.choices().get(path)).as(path).contains(value);
            }
        });
    }

    @Test
    void theFormLeadsWithTheShortFieldsThatApplyAndLabelsEveryField() {
        FieldChoices choices = new FieldChoices(ScenarioSchema.create());
        ScenarioForm.Fields mesh = ScenarioForm.fields("raft-quorums", null, choices);
        ScenarioForm.Fields regions = ScenarioForm.fields("raft-across-regions", null, choices);

        assertThat(mesh.leading())
                .extracting(path -> FieldLabels.of(path).path())
                .startsWith(
                        "protocol",
                        "nodes",
                        "network.latency",
                        "network.loss",
                        "workload.rate",
                        "workload.valueSize",
                        "workload.readShare");
        assertThat(regions.leading()).contains("network.loss").noneMatch(path -> path.startsWith("network.topology"));
        assertThat(mesh.labels().keySet()).isEqualTo(mesh.fields().keySet());
        assertThat(FieldLabels.of("options.elections.preVote").text()).isEqualTo("Elections: pre vote");
    }

    @Test
    void aVaryingLatencyIsOneFieldThatTakesItsOwnTextOrAConstant() {
        String path = "network.topology.mesh.delay";
        String shown = ScenarioForm.fields("raft-quorums", null, new FieldChoices(ScenarioSchema.create()))
                .fields()
                .get(path);

        assertThat(shown).contains("225us");
        for (String value : List.of(shown, "10ms")) {
            assertThat(ScenarioForm.check(new ScenarioForm.RunRequest("raft-quorums", Map.of(path, value), null, null))
                            .mistakes())
                    .isEmpty();
        }
    }

    @Test
    void aThirdPartyProtocolIsListedWithTheScenarioThatItsRecordedCommandRuns() {
        List<ScenarioForm.Choice> choices = ScenarioForm.scenarios(true);
        ScenarioForm.Checked checked =
                ScenarioForm.check(new ScenarioForm.RunRequest("primary-backup", Map.of("duration", "2s"), null, null));

        assertThat(choices.stream().takeWhile(ScenarioForm.Choice::plugIn))
                .extracting(ScenarioForm.Choice::name)
                .contains("primary-backup")
                .doesNotContain("raft", "raft-quorums");
        assertThat(checked.scenario())
                .isEqualTo(ScenarioSource.changed(ScenarioSource.find("primary-backup"), List.of("duration=2s")));
    }

    private static ScenarioForm.Checked check(String scenario, Map<String, String> fields) {
        return ScenarioForm.check(new ScenarioForm.RunRequest(scenario, fields, null, null));
    }

    @Test
    void theListStartsWithThePlainProtocolsAndOmitsExperimentsWithRunsOfTheirOwn() {
        assertThat(ScenarioForm.scenarios(false))
                .extracting(ScenarioForm.Choice::name)
                .startsWith("raft", "pbft", "gossip")
                .contains("raft-quorums")
                .doesNotContain("raft-election", "raft-figure16");
        assertThatThrownBy(() -> check("raft-election", Map.of())).hasMessageContaining("lockstep run raft-election");
    }

    @Test
    void anotherProtocolKeepsTheScenarioAndBringsItsOwnOptions() {
        ScenarioForm.Fields form =
                ScenarioForm.fields("raft-quorums", "pbft", new FieldChoices(ScenarioSchema.create()));

        assertThat(form.fields())
                .containsEntry("protocol", "pbft")
                .containsEntry("duration", "7s")
                .doesNotContainKey("options.elections.preVote");
        assertThat(form.choices().get("protocol")).startsWith("raft", "pbft", "gossip");
    }

    @Test
    void aBlankFieldKeepsTheValueOfTheScenario() {
        ScenarioForm.Checked checked = check("raft-quorums", Map.of("workload.openLoop.rate", " "));

        assertThat(checked.scenario()).isEqualTo(check("raft-quorums", Map.of()).scenario());
        assertThat(checked.request().assignments()).isEmpty();
    }

    @Test
    void theStopOfTheLoadFollowsTheDurationUnlessItIsEdited() {
        String stop = "workload.openLoop.stop";
        ScenarioForm.Checked longer = check("raft-quorums", Map.of("duration", "20s"));

        assertThat(longer.request().assignments()).containsExactly("duration=20s", stop + "=19s");
        assertThat(longer.scenario())
                .isEqualTo(ScenarioSource.changed(
                        ScenarioSource.find("raft-quorums"), longer.request().assignments()));
        assertThat(check("raft-quorums", Map.of("duration", "4s")).values()).containsEntry(stop, "3s");
        assertThat(check("raft-quorums", Map.of("duration", "20s", stop, "5s")).values())
                .containsEntry(stop, "5s");
        assertThat(check("raft", Map.of("duration", "20s")).request().assignments())
                .containsExactly("duration=20s");
    }

    @Test
    void anErrorNamesTheFieldAsTheFormDoes() {
        String path = "network.topology.mesh.delay";

        assertThat(check("raft", Map.of(path, "ten", "nodes", "3")).mistakes())
                .singleElement()
                .satisfies(error -> {
                    assertThat(error.field()).isEqualTo(path);
                    assertThat(error.message())
                            .startsWith("network.latency=ten must be a duration such as 10ms")
                            .doesNotContain("shiftedLogNormal");
                });
        assertThat(check("raft", Map.of(path, "{uniform: {min: 5ms, max: 15ms}}"))
                        .mistakes())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes|3,5|to try each value, run in a shell: lockstep sweep raft --set nodes=3,5",
                "workload.openLoop.rate|1,000|write 1000",
                "network.loss|0,5%|write 0.5%, or to try each value, run in a shell: lockstep sweep raft --set \"network.loss=0,5%\""
            })
    void aValueWithACommaGetsOnlyAdviceThatWorks(String path, String value, String advice) {
        assertThat(check("raft", Map.of(path, value)).mistakes())
                .extracting(ScenarioForm.FieldError::message)
                .singleElement()
                .asString()
                .endsWith("without commas; " + advice);
    }

    @Test
    void aLossWithoutAPercentSignIsSpelledOut() {
        assertThat(check("raft", Map.of("network.loss", "1")).remarks().get("network.loss"))
                .contains("a loss of 100 %", "write 1%");
        assertThat(check("raft", Map.of("network.loss", "1%")).remarks()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft-quorums", "raft-across-regions", "pbft-across-regions"})
    void eachCompositeValueCanBeSubmittedAsItIsShown(String scenario) {
        Map<String, String> shown = check(scenario, Map.of()).values();
        Map<String, String> composite = Maps.filterValues(shown, value -> value.matches("[{\\[].+[]}]"));

        assertThat(composite).isNotEmpty();
        assertThat(check(scenario, composite).values()).isEqualTo(shown);
    }
}
