package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.ScenarioTree;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssertSafeTest {

    /** The crashed nodes cannot restart, so the calm phase decides nothing. */
    private static final String NO_QUORUM = "faults=[crash: {node: [0, 1], at: 4s}]; faultModel.inMemory=[0, 1]";

    private static Experiment raft(String changes) {
        ScenarioTree tree = ScenarioTree.parse(
                "{protocol: raft, nodes: 3, duration: 8s, workload: {openLoop: {rate: 20, operations: {keys: {count: 2}}}}}");
        return Experiment.of(tree.with(List.of(changes.split("; "))).bind()).seeds(1, 2);
    }

    @Test
    void unservedRequestsAreSafeButNoPass() {
        ExperimentResult result = raft(NO_QUORUM).vary("nodes", 3, 5).run().assertSafe();
        assertThatThrownBy(result::assertPassed).isInstanceOf(AssertionError.class);
        List<String> lines = result.toString().lines().toList();
        assertThat(lines).contains("no safety violation in 4 runs; requests went unserved in 2 (progress UNDECIDED)");
        assertThat(lines.getLast()).startsWith("no check failed");
    }

    @Test
    void aRunWithoutResponsesIsSafeIfAnotherHadSomeAlsoWhenResumed(@TempDir Path directory) {
        Experiment sweep =
                raft("network.ordering=DATAGRAM").vary("network.loss", 0, 0.99).saveTo(directory);
        for (Experiment execution : List.of(sweep, sweep.resume())) {
            assertThat(execution.run().assertSafe().toString()).contains("requests went unserved in 2");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol=gossip; checks.linearizability=true | linearizability",
                NO_QUORUM + "; checks.undecided=FAIL | progress",
                NO_QUORUM + "; checks.recovery=1s | recovery",
                "network.loss=0.99 | linearizability",
                "checks={invariants: false, linearizability: false} | safety was not checked",
                NO_QUORUM + "; checks={invariants: false, linearizability: false} | progress",
                "checks={invariants: false, linearizability: false, watchdog: null} | checked"
            })
    void anyOtherFailureOrDoubtThrows(String changes, String message) {
        ExperimentResult result = raft(changes).run();
        assertThatThrownBy(result::assertSafe)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(message);
        assertThat(result.toString()).doesNotContain("no safety violation");
    }

    @Test
    void aCrossedThresholdThrows() {
        assertThatThrownBy(raft(NO_QUORUM).threshold("availability>90%").run()::assertSafe)
                .hasMessageContaining("availability>90%");
    }
}
