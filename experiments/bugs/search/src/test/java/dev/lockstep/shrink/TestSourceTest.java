package dev.lockstep.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TestSourceTest {

    private static final String STALE_READ = """
            protocol: raft
            nodes: 3
            options: {reads: {mode: LOCAL_STALE}}
            workload: {openLoop: {rate: 100, operations: {keys: {count: 1}}}}
            faults: [isolate: {node: leader, at: 3s%s}]
            checks: {linearizability: true}
            duration: 7s
            """;

    private static String source(String lasts) {
        Run run = Runner.prepare(Scenario.fromYaml(STALE_READ.formatted(lasts)), 1);
        return TestSource.of("stale", Capsule.of(run, run.execute(ProgressListener.NONE)), Path.of(""))
                .text();
    }

    @Test
    void theCheckThatHadFailedMustPass() {
        assertThat(source(""))
                .containsSubsequence(
                        "result.violations()",
                        "Regression.verdict(scenario, result, \"linearizability\", \"linearizability\")",
                        "assertEquals(CheckStatus.PASSED, verdict.status()");
    }

    @Tag("ci")
    @Test
    void onlyASafetyViolationIsSoughtWithFurtherSeeds() {
        Run run = Runner.prepare(Scenario.fromYaml(STALE_READ.formatted("")), 1);
        Capsule late = Capsule.of(run, new Violation("progress", "late", 5, 5, 0));

        assertThat(source("")).contains("Runner.run(scenario, result.seed() + i)", "equals(\"linearizability\")");
        assertThat(TestSource.of("late", late, Path.of("")).text()).doesNotContain("result.seed() + i");
    }
}
