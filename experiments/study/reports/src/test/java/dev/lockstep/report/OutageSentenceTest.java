package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

class OutageSentenceTest {

    @Test
    void anOutageOfManyInterruptionsShowsBothCounts() {
        RunResult result = Runner.run(Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                clients: 1
                workload: {closedLoop: {outstanding: 1, start: 3s}}
                faults: [pause: {node: leader, at: 3100ms, lasts: 200ms, every: 250ms, times: 12}]
                duration: 6s
                """), 1);

        // the run ends during an interruption
        assertThat(RunSentences.outages(result).orElseThrow())
                .containsPattern("in \\d+ interruptions \\(1 outage\\), longest above [\\d.]+ s$");
    }

    @Test
    void manyOutagesShowTheirMedian() {
        assertThat(unserved("faults: [pause: {node: leader, at: 3100ms, lasts: 200ms, every: 1500ms, times: 10}]"))
                .containsPattern("in 10 outages, longest 0.2\\d+ s, median 0.[12]\\d+ s");
    }

    @Test
    void aRunWithoutAnOutageNamesNoThresholdThatAWaitMayExceed() {
        assertThat(unserved("network: {loss: 0.01}")).isEqualTo("no outage");
    }

    private static String unserved(String field) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, nodes: 3, clients: 1, duration: 19s, "
                + "workload: {closedLoop: {outstanding: 1, thinkTime: 10ms, start: 3s}}, " + field + "}");
        return RunSentences.outages(Runner.run(scenario, 1)).orElseThrow();
    }
}
