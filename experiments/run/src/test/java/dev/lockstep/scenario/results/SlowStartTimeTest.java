package dev.lockstep.scenario.results;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.notes.RunNote;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlowStartTimeTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "workload: {openLoop: {rate: 9000}} | 4500",
                "workload: {openLoop: {rate: {spike: {base: 9000, peak: 20000, at: 30s, lasts: 1s}}}} | 4500",
                "workload: {openLoop: {rate: 30}} | 0",
                "workload: {openLoop: {rate: 30}, valueSize: 10kB} | 2700",
                "workload: {closedLoop: {outstanding: 4}} | 1800",
                "workload: {openLoop: {rate: 9000}}, network: {congestionControl: NONE} | 0",
                "workload: {openLoop: {rate: 9000}}, network: {ordering: DATAGRAM} | 0"
            })
    void onlyALoadAboveTheInitialWindowNeedsTime(String fields, long millis) {
        Scenario scenario = Scenario.fromYaml("{protocol: raft, " + fields + "}");

        assertThat(SlowStartTime.nanos(scenario, Duration.ofMillis(300))).isEqualTo(millis * 1_000_000);
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({
        "raft, 4, 200, 1ms, 1s, 3s",
        "raft, 4, 200, 200ms, 1s, 9s",
        "raft, 4, 2, 200ms, 1s, 12s",
        "pbft, 4, 200, 200ms, 1500ms, 9s",
        "gossip, 4, 1000, 300ms, 1s, 13s",
        "gossip, 1, 2000, 300ms, 1s, 14s",
        "gossip, 4, 100, 800ms, 2s, 8s"
    })
    void aHealthyClusterWhoseMeasuredRequestsAreTimelyIsFullyAvailable(
            String protocol, int clients, int rate, String delay, String deadline, String duration) {
        RunResult result = Runner.run(
                Scenario.fromYaml(
                        "{protocol: %s, clients: %d, workload: {openLoop: {rate: %d}}, network: {latency: %s},"
                                        .formatted(protocol, clients, rate, delay)
                                + " deadline: %s, duration: %s}".formatted(deadline, duration)),
                1);

        assertThat(result.measures()).containsEntry("availability", 1.0).containsEntry("downtimeSeconds", 0.0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft"})
    void theBacklogOfSlowStartDrainsBeforeTheWindowOpens(String protocol) {
        RunResult result = Runner.run(
                Scenario.fromYaml("{protocol: " + protocol + ", network: {latency: 100ms}, duration: 6s}"), 1);

        assertThat(result.caveats()).extracting(RunNote::kind).doesNotContain(RunNote.Kind.STARTUP_BACKLOG);
    }
}
