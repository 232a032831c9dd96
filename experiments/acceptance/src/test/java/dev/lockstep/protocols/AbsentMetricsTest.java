package dev.lockstep.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What never happened has no duration, or only a lower bound. */
class AbsentMetricsTest {

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim", "rumor", "broadcast", "gossipsub"})
    void aRunInWhichNothingHappensHasNoStatisticsOfIt(String protocol) {
        assertThat(metrics("protocol: " + protocol + ", nodes: 4, duration: 10us")
                        .keySet())
                .isNotEmpty()
                .filteredOn(name -> !name.matches("(?i).*(lastWrongView|leaderless|downtime)Seconds")) // truly 0
                .noneMatch(name -> name.matches(".*(Seconds|Millis|Cycles|Hops|PerBatchM).*"));
    }

    @Test
    void aCrashHasADetectionTimeOnlyOnceItIsDetected() {
        String swim = "protocol: swim, nodes: 20, faults: [crash: {node: 3, at: 5s}], duration: ";
        Map<String, Number> complete = metrics(swim + "60s");
        assertThat(complete)
                .containsEntry("crashesUndetected", 0L)
                .containsEntry("crashesPartlyDetected", 0L)
                .containsKeys("lastDetectionMaxSeconds", "lastWrongViewSeconds");
        assertThat(metrics(swim + "6s"))
                .containsEntry("crashesUndetected", 0L)
                .containsEntry("crashesInFlight", 1L)
                .doesNotContainKeys("firstDetectionMeanSeconds", "lastDetectionMaxSeconds", "lastWrongViewSeconds");
        assertThat(run(swim + "6s").lowerBounds()).contains("firstDetectionMeanSeconds", "lastDetectionMaxSeconds");
        long justDetectedMillis = 5_001
                + (long) (1_000
                        * complete.getOrDefault("firstDetectionMaxSeconds", 0).doubleValue());
        assertThat(metrics(swim + justDetectedMillis + "ms"))
                .containsEntry("crashesPartlyDetected", 0L)
                .containsEntry("crashesInFlight", 1L)
                .containsKey("firstDetectionMeanSeconds")
                .doesNotContainKey("lastDetectionMaxSeconds");
    }

    @Test
    void aCrashThatStaysUndetectedForLongerLeavesNoMaximum() {
        String swim = "protocol: swim, nodes: 3, duration: 90s, faults: [crash: {node: 1, at: 3s}, ";
        assertThat(metrics(swim + "pause: {node: 0, at: 30s, lasts: 60s}, crash: {node: 2, at: 30s}]"))
                .containsEntry("crashesDetected", 1L)
                .containsEntry("crashesUndetected", 1L)
                .doesNotContainKeys("firstDetectionMaxSeconds", "lastDetectionMaxSeconds");
        assertThat(metrics(swim + "crash: {node: 2, at: 89s}]"))
                .containsEntry("crashesUndetected", 0L)
                .containsKeys("firstDetectionMaxSeconds", "lastDetectionMaxSeconds");
    }

    @Test
    void anElectionThatNoServerWinsIsCounted() {
        assertThat(metrics("protocol: raft, nodes: 2, faults: [crash: {node: 1, at: 1ms}], duration: 9s"))
                .containsEntry("electionsUnfinished", 1L)
                .doesNotContainKeys("firstCommitSeconds", "electionSecondsP50", "downtimeSeconds");
    }

    @Tag("ci")
    @Test
    void aGroupThatDetectsItsCrashDoesNotHideOneThatDoesNot() {
        assertThat(metrics(
                        "protocol: swim, nodes: 6, groups: 2, duration: 40s, faults: [{crash: {node: 1, at: 3s}}, {crash: {node: 4, at: 3s}},"
                                + " {crash: {node: 5, at: 3s}}, {pause: {node: 3, at: 3s, lasts: 60s}}]"))
                .containsEntry("crashesDetected", 1L)
                .doesNotContainKey("lastDetectionMaxSeconds");
    }

    /** Returns the metrics whose value is known. */
    private static Map<String, Number> metrics(String fields) {
        RunResult result = run(fields);
        return Maps.filterKeys(result.measures(), name -> !result.lowerBounds().contains(name));
    }

    private static RunResult run(String fields) {
        return Runner.run(Scenario.fromYaml("{clients: 0, " + fields + "}"), 1);
    }
}
