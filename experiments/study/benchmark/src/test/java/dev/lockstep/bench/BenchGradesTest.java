package dev.lockstep.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import dev.lockstep.sweep.SweepExecution;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class BenchGradesTest {

    @ParameterizedTest
    @CsvSource({
        "elections<5, elections<9, messages>0, TARGET",
        "elections<1, elections<9, messages>0, ACCEPTABLE",
        "elections<5, elections<1, messages>0, CRITICAL",
        "elections<5, elections<9, messages<1, MISSED",
        "elections<5, elections<9, latency.p99<1s, MISSED"
    })
    void aGradeRequiresAllLooserBounds(String target, String acceptable, String critical, Grade expected) {
        JsonNode scenario = ScenarioTree.parse("{protocol: raft, nodes: 3, clients: 0, duration: 4s}")
                .toJson();
        BenchCase one = new BenchCase(
                "idle",
                "test",
                null,
                null,
                null,
                scenario,
                List.of(target),
                List.of(acceptable),
                List.of(critical),
                null);

        assertThat(grade(new BenchSuite(List.of(one)))).isEqualTo(expected);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"raft, 4s", "pbft, 1500ms", "pbft, 4s"})
    void aFrozenLeaderIsNoWarmUp(String protocol, String at) {
        JsonNode scenario = ScenarioTree.parse(
                        "{protocol: " + protocol + ", nodes: 4, duration: 30s, workload: {openLoop: {rate: 30}},"
                                + " faults: [pause: {node: leader, at: " + at + ", lasts: 3s}]}")
                .toJson();
        BenchCase one = new BenchCase(
                "frozen", "test", null, null, null, scenario, List.of("steady.p99<100ms"), List.of(), List.of(), null);

        assertThat(grade(new BenchSuite(List.of(one)))).isEqualTo(Grade.ACCEPTABLE);
    }

    @ParameterizedTest
    @CsvSource({"anti-entropy-10", "rumor-1000-nodes"})
    void aGossipCaseOfTheStandardSuiteEndsWithExactValues(String name) {
        BenchSuite suite = BenchSuite.standard().ofNames(List.of(name));
        SweepExecution execution = suite.arms().prepare(Seeds.parse("1"), 1);
        BaselineRecorder recorder = new BaselineRecorder(execution.plan(), suite);
        execution.run(recorder);

        assertThat(recorder.baseline(null).gatedLowerBounds(execution.plan().metrics()))
                .isEmpty();
    }

    @Test
    void aSwimThatDetectsNoCrashMissesEveryCaseOfTheStandardSuite() {
        for (BenchCase one : BenchSuite.standard().ofProtocols(List.of("swim")).cases()) {
            BenchCase blind = one.withScenario(List.of("nodes=100", "duration=60s", "options.period=1h"));
            // not alone, which would force a hundred collections
            BenchCase quick = new BenchCase(
                    one.name(),
                    "test",
                    null,
                    null,
                    null,
                    blind.scenario(),
                    one.target(),
                    one.acceptable(),
                    one.critical(),
                    null);

            assertThat(grade(new BenchSuite(List.of(quick)))).as(one.name()).isEqualTo(Grade.MISSED);
        }
    }

    private static Grade grade(BenchSuite suite) {
        BenchGrades grades = new BenchGrades(suite, Map.of());
        assertThat(grades.grade(0)).as("before any run").isEqualTo(Grade.MISSED);
        suite.arms().prepare(Seeds.range(1, 2), 1).run(grades);
        assertThat(grades.hasFailedCheck(0)).isFalse();
        return grades.grade(0);
    }
}
