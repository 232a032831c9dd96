package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShorterRunTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "protocol: raft, duration: 24h | 800 | duration=1001s",
                "protocol: raft, faults: [{crash: {node: 0, at: 2s}}] | 100 | duration=11s",
                "protocol: raft, faults: [{crash: {node: 0, at: 50s}}] | 100 | workload.openLoop.rate=10",
                "protocol: raft, faults: [{crash: {node: 0, at: 2s, restartAfter: 9s}}] | 100 | duration=21s workload.openLoop.rate=20",
                "protocol: raft, workload: {openLoop: {start: 30s}} | 100 | duration=33s",
                "protocol: pbft, nodes: 500, workload: {openLoop: {}} | 9000 | duration=4s workload.openLoop.rate=1",
                "protocol: swim, nodes: 900, clients: 0, duration: 1s | 500 | nodes=90",
                "protocol: raft, nodes: 300, groups: 100, clients: 0, duration: 1s | 500 | nodes=30 groups=10"
            })
    void theAssignmentsChangeNoMoreThanNecessary(String fields, double seconds, String expected) {
        ScenarioTree tree = ScenarioTree.parse("{" + fields + "}");

        assertThat(tree.with(ShorterRun.of(tree, seconds, path -> true)).bind())
                .isEqualTo(tree.with(List.of(expected.split(" "))).bind());
    }

    @Test
    void aSmallerClusterKeepsTheDefaultLoadOfTheLargeOne() {
        ScenarioTree tree = ScenarioTree.parse("{protocol: broadcast, nodes: 10000}");

        Scenario shorter = tree.with(ShorterRun.of(tree, 1_000, path -> !path.equals("duration")))
                .bind();

        assertThat(shorter.nodes()).isEqualTo(1_000);
        assertThat(shorter.duration()).isEqualTo(tree.bind().duration());
        assertThat(shorter.workload()).isEqualTo(tree.bind().workload());
    }
}
