package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server's assertions report its own bugs, and not the damage that faults outside the model cause. */
class RaftAssertionsTest {
    /** Node 2 misses committed entries, and then forms a majority with a node that has lost them. */
    private static final String LOST_ENTRIES = """
            protocol: raft
            nodes: 3
            clients: 2
            duration: 12s
            workload: {openLoop: {rate: 20}}
            faults:
              - isolate: {node: 2, at: 2s, lasts: 3s}
              - isolate: {node: 1, at: 5s, lasts: 4s}
              - crash: {node: 0, at: 5s, restartAfter: 10ms, disk: WIPE}
            """;

    @Tag("ci")
    @Test
    void lostCommittedEntriesViolateAnInvariantAndNoAssertion() {
        ScenarioTree tree = ScenarioTree.parse(LOST_ENTRIES);
        Scenario checked = tree.bind();
        Scenario unchecked = tree.with(List.of("checks.invariants=false", "checks.linearizability=false"))
                .bind();
        List<Violation> violations = new ArrayList<>();
        for (int seed = 1; seed <= 5; seed++) {
            violations.addAll(Runner.run(checked, seed).violations());
            assertPassed(Runner.run(unchecked, seed));
        }

        assertThat(violations)
                .isNotEmpty()
                .noneMatch(violation -> violation.invariant().equals("node-failed"));
    }
}
