package dev.lockstep.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.results.NoteText;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.ShownMetrics;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import org.junit.jupiter.api.Test;

class RunReportTest {

    @Test
    void aClusterThatNeverRespondsHasNoLatencyAndNoAvailability() {
        RunResult result = Runner.run(
                Scenario.fromYaml(
                        "{protocol: raft, nodes: 2, clients: 1, faults: [crash: {node: 1, at: 1ms}], duration: 3s}"),
                1);

        assertThat(RunReport.latency(result).toString())
                .contains(ReportNumbers.NONE)
                .doesNotContain("0.00");
        assertThat(RunSentences.availability(result).orElseThrow()).startsWith("0.000 % served within 1s");
        assertThat(RunSentences.service(result).toString()).doesNotContain("start-up");
    }

    @Test
    void aSlowOperationListsOnlyTheFirstOfManyFaults() {
        RunResult result = Runner.run(
                Scenario.fromYaml(
                        "{protocol: gossip, nodes: 20, faults: [crash: {node: [10, 11, 12, 13, 14], at: 1ms}], duration: 4s}"),
                1);

        assertThat(RunReport.slowest(result, 1).toString()).contains("2 more").doesNotContain("node 14");
    }

    @Test
    void dropsAtAFullNicQueueAreNoted() {
        String yaml = "{protocol: pbft, network: {ordering: DATAGRAM, bandwidth: {queue: SIZE}}, duration: 1100ms}";

        assertThat(NoteText.lines(Runner.run(Scenario.fromYaml(yaml.replace("SIZE", "500B")), 1), ShownMetrics.ALL))
                .singleElement()
                .asString()
                .contains("network.bandwidth.queue");
        assertThat(NoteText.lines(Runner.run(Scenario.fromYaml(yaml.replace("SIZE", "1MB")), 1), ShownMetrics.ALL))
                .isEmpty();
    }

    @Test
    void aRunThatIsStoppedEarlyHasSteadyPercentiles() {
        Run run = Runner.prepare(Scenario.fromYaml("{protocol: gossip, duration: 1h}"), 1);

        RunResult result =
                run.execute(run.stoppingWhen(() -> run.observedSimulation().events() > 10_000));

        // only the warm-up is missing
        long all = result.wholeRunLatency().count();
        assertThat(result.steadyLatency().latency().count()).isBetween(all * 9 / 10, all);
    }
}
