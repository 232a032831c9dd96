package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatedRolesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            partition: {at: 2s, groups: [[follower, follower], rest]} | 1
            partition: {at: 2s, groups: [[leader, follower], rest]} | 0
            crash: {at: 2s, nodes: [follower, follower]} | 0
            degrade: {at: 2s, from: 0-3, to: 0-3, loss: 0.1} | 0
            degrade: {at: 2s, from: 40%, to: 40%, loss: 0.1} | 0
            """)
    void aRoleThatRepeatsWithinOneFaultIsNoted(String fault, int notes) {
        assertThat(Scenario.fromYaml("{protocol: raft, nodes: 5, faults: [" + fault + "]}")
                        .notes())
                .hasSize(notes)
                .allMatch(note -> note.contains("follower twice"));
    }
}
