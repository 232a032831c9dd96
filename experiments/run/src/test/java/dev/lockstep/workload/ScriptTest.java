package dev.lockstep.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.check.History;
import dev.lockstep.measure.linearizability.HistoryRecorder;
import dev.lockstep.protocol.Outcome;
import dev.lockstep.protocol.Value;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptTest {

    private static final String HEAD = "protocol: raft\nnodes: 6\nclients: 2\ngroups: 2\nduration: 5s\n";

    @Test
    void operationsAreInvokedAsWrittenInEveryGroup() {
        Scenario scenario = Scenario.fromYaml(HEAD + """
            workload:
              script:
                - {at: 4s, client: 0, kind: GET}
                - {at: 3s, client: 0, kind: PUT, value: a, size: 1kB}
                - {at: 3.5s, client: 0, kind: COMPARE_AND_SET, expected: a, value: b}
                - {at: 4.5s, client: 1, kind: GET, key: other}
                - {at: 9s, client: 1, kind: DELETE, key: other}
            """);
        HistoryRecorder recorder = new HistoryRecorder();

        Runner.prepare(scenario, 1, List.of(recorder)).execute(ProgressListener.NONE);

        assertThat(recorder.history().entries())
                .extracting(History.Entry::result)
                .containsExactly(
                        Outcome.DONE,
                        new Outcome(true, new Value("a", 1_000)),
                        new Outcome(true, Value.of("b")),
                        new Outcome(true, null));
        assertThat(scenario.notes()).anyMatch(note -> note.startsWith("1 of 5 operations of the script"));
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        workload: {script: [{at: 1s, client: 2, kind: GET}]}              | client=2 at 1s must be below clients=2
        workload: {script: [{at: 1s, client: 0, kind: PUT}]}              | value is missing
        workload: {script: [{at: 1s, client: 0, kind: GET, value: a}]}    | value=a must not be set with kind=GET
        workload: {script: [{at: 1s, client: 0, kind: GET, expected: a}]} | expected=a requires kind=COMPARE_AND_SET
        workload: {script: [{at: 1s, client: 0, kind: SCAN}]}             | kind=SCAN
        workload: {script: [{at: 1s, client: 0, kind: GET}, {at: 1s, client: 1, kind: GET}]} | must be used by one group
        seed: seven                                                       | seed=seven must be an integer
        """)
    void badInputIsRejected(String field, String message) {
        assertThatThrownBy(() -> Scenario.fromYaml(HEAD + field)).hasMessageContaining(message);
    }

    @Test
    void theSeedOfAFileIsNotPartOfItsScenario() {
        ScenarioTree tree = ScenarioTree.parse(HEAD + "seed: -7");

        assertThat(tree.seed()).hasValue(-7);
        assertThat(tree.bind()).isEqualTo(Scenario.fromYaml(HEAD));
        assertThatThrownBy(() -> tree.with(List.of("seed=3"))).hasMessageContaining("use --seed");
    }
}
