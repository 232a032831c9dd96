package dev.lockstep.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.metric.MetricValues;
import dev.lockstep.protocol.LowerBound;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.notes.RunNote;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Outages at the start and the end of a run, at the ends of a window, and long after a fault. */
class OutageBoundariesTest {

    private static final String PBFT = "protocol=pbft;nodes=4;";
    private static final String LED = "options.initialState={term: 1, leader: 0};";
    private static final String LATE_ELECTION = "options={electionTimeoutMin: 2s, electionTimeoutMax: 3s};";
    private static final String NO_QUORUM =
            "faults=[pause: {node: 1, at: 3s, lasts: 4s}, pause: {node: 2, at: 3s, lasts: 4s}];";

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {PBFT, "", "options.giveUpAfter=50ms;", "network.loss=0.01;", "groups=2;nodes=6;clients=4;"})
    void anOutageAtTheEndIsALowerBound(String variant) {
        RunResult result = run(variant + "faults=[crash: {node: leader, at: 9.7s}]", 1);
        assertThat(LowerBound.namesIn(MetricValues.of(result), List.of()))
                .contains(
                        "outageMaxSeconds",
                        "downtimeSeconds",
                        "longestDowntimeSeconds",
                        "longestUnservedSeconds",
                        "longestWithoutWriteSeconds",
                        "leaderlessSeconds");
        assertThat(result.faultImpacts().get(0).outageOpen()).isTrue();
    }

    @Tag("ci")
    @Test
    void retransmissionsAreNeitherOpenNorCausedByAFault() {
        for (int seed = 1; seed <= 20; seed++) {
            RunResult result =
                    run(LED + "nodes=5;network.loss=0.02;faults=[isolate: {node: 4, at: 4s, lasts: 3s}]", seed);
            // the follower's connections may still be backing off
            assertThat(LowerBound.namesIn(result.measures(), List.of()))
                    .as("seed %d", seed)
                    .isSubsetOf("convergenceAfterHealSeconds");
            assertThat(metric(result, "recoveryMaxSeconds")).as("seed %d", seed).isLessThan(1);
        }
    }

    @Test
    void aFollowerThatDeposesTheLeaderOnItsReturnCausesThatOutage() {
        RunResult result = run(
                LED
                        + "options.elections.preVote=false;options.elections.checkQuorum=false;network.loss=0.001;duration=20s;faults=[isolate: {node: 2, at: 3s, lasts: 5s}]",
                1);
        assertThat(metric(result, "recoveryMaxSeconds")).isGreaterThan(5);
    }

    @Test
    void aCrashOfTheFirstLeaderIsDowntimeUntilTheFirstSuccess() {
        RunResult result = run("faults=[crash: {node: leader, at: 1.1s}]", 1);
        // the first request comes shortly after 1 s
        assertThat(metric(result, "downtimeSeconds"))
                .isGreaterThan(1)
                .isCloseTo(metric(result, "startupSeconds") - 0.1, within(0.05));
        assertThat(metric(result, "outageMaxSeconds"))
                .isEqualTo(metric(result, "downtimeSeconds"))
                .isEqualTo(result.faultImpacts().get(0).outageSeconds());
    }

    @Test
    void aFollowerThatIsDownFromTheStartDoesNotMakeTheFirstElectionDowntime() {
        RunResult result = run(LATE_ELECTION + "deadline=3s;faults=[crash: {node: 2, at: 0s}]", 1);
        assertThat(metric(result, "startupSeconds")).isGreaterThan(1);
        assertThat(metric(result, "downtimeSeconds")).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[pause: {node: 2, at: 1.1s, lasts: 5s}]",
                "faults=[clock: {node: 0, at: 1.1s, driftPartsPerMillion: -1000}]",
                "groups=2;nodes=6;clients=4;faults=[crash: {node: 2, at: 1.1s}]"
            })
    void aFaultEndsTheStartUpWhateverTheDeadline(String variant) {
        RunResult late = run(LATE_ELECTION + variant, 1);
        RunResult inTime = run(LATE_ELECTION + "deadline=3s;" + variant, 1);

        assertThat(metric(late, "downtimeSeconds")).isCloseTo(metric(late, "startupSeconds") - 0.1, within(0.1));
        assertThat(Objects.requireNonNull(late.window()).includesStartup()).isTrue();
        assertThat(metric(inTime, "downtimeSeconds")).isCloseTo(metric(inTime, "startupSeconds") - 0.1, within(0.1));
        assertThat(inTime.measures().getOrDefault("unavailableGroupSeconds", 0.0))
                .isEqualTo(0.0);
        assertThat(Objects.requireNonNull(inTime.window()).includesStartup()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                PBFT + "faults=[crash: {node: 0, at: 0s}]",
                PBFT + "faults=[pause: {node: 0, at: 500ms, lasts: 3s}]",
                LATE_ELECTION + LED + "faults=[crash: {node: 0, at: 0s}]",
                LATE_ELECTION + "faults=[crash: {node: 2, at: 0s}]",
                LATE_ELECTION + LED + "faults=[pause: {node: 0, at: 0s, lasts: 5s}]",
                "faults=[crash: {node: 0, at: 0s, lasts: 3s}, pause: {node: 1, at: 0s, lasts: 3s}]",
                "faults=[partition: {groups: [[0], [1], [2]], at: 0s, lasts: 3s}]"
            })
    void aFaultThatDelaysTheFirstSuccessIsDowntimeFromTheFirstRequestOn(String variant) {
        RunResult result = run(variant, 1);
        assertThat(metric(result, "downtimeSeconds"))
                .isPositive()
                .isCloseTo(metric(result, "startupSeconds"), within(0.05));
        assertThat(Objects.requireNonNull(result.window()).includesStartup()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"window={until: 2.9s}", "window={from: 12s}"})
    void anOutageOutsideTheWindowShowsOnlyInItsFault(String window) {
        RunResult result = run(PBFT + NO_QUORUM + "duration=15s;" + window, 1);
        assertThat(MetricValues.of(result))
                .containsEntry("availability", 1.0)
                .containsEntry("downtimeSeconds", 0.0)
                .containsEntry("outageMaxSeconds", 0.0);
        assertThat(result.faultImpacts().get(0).outageSeconds()).isGreaterThan(3.9);
    }

    @ParameterizedTest
    @ValueSource(strings = {"workload.openLoop.rate=200", "workload={closedLoop: {thinkTime: 20ms}}"})
    void aWindowCountsItsPartOfAnOutage(String load) {
        RunResult result = run(LED + NO_QUORUM + "window={from: 2s, until: 4s};" + load, 1);
        assertThat(metric(result, "availability")).isCloseTo(0.5, within(0.06));
        assertThat(metric(result, "downtimeSeconds")).isCloseTo(1, within(0.05));
        assertThat(result.lowerBounds()).contains("longestDowntimeSeconds").doesNotContain("downtimeSeconds");
    }

    @Test
    void aFaultThatEndsBeforeTheWindowIsNoted() {
        RunResult result = run(LATE_ELECTION + "deadline=3s;faults=[pause: {node: 2, at: 1.1s, lasts: 300ms}]", 1);
        assertThat(result.caveats()).extracting(RunNote::kind).contains(RunNote.Kind.FAULT_OUTSIDE_WINDOW);
    }

    private static RunResult run(String assignments, long seed) {
        Scenario base = Scenario.fromYaml(
                "{protocol: raft, nodes: 3, clients: 3, workload: {openLoop: {rate: 50}}, duration: 10s}");
        return Runner.run(
                ScenarioTree.of(base).with(List.of(assignments.split(";"))).bind(), seed);
    }

    private static double metric(RunResult result, String name) {
        return MetricValues.of(result).getOrDefault(name, Double.NaN).doubleValue();
    }
}
