package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Raft's adaptive election timeouts in whole scenarios, with round trips of 100 ms unless a test adds delay. */
class AdaptiveTimeoutsTest {

    private static final String ENABLED = "elections: {adaptive: {enabled: true}}";
    private static final String LEASE = "reads: {mode: LEASE}";
    private static final String RAFT = "protocol: raft\nnodes: 5\nnetwork: {topology: {mesh: {delay: 50ms}}}";
    private static final String ETCD = "preset: etcd-3.5\nnodes: 5\nrtt: 100ms";

    /** One early write gives the checks something to examine. */
    private static final String IDLE = "workload: {script: [{at: 10ms, client: 0, kind: PUT, key: k, value: v}]}";

    private static final String CRASH = "faults: [{crash: {node: 0, at: 6s}}]";

    private static RunResult run(String options, String... fields) {
        String yaml = "name: adaptive\nduration: 10s\noptions: {initialState: {term: 1, leader: 0}, " + options + "}\n"
                + String.join("\n", fields);
        RunResult result = Runner.run(Scenario.fromYaml(yaml), 1);
        assertPassed(result);
        return result;
    }

    private static double metric(RunResult result, String name) {
        return result.measures().get(name).doubleValue();
    }

    private static long probes(RunResult result) {
        return result.messages().containsKey("Probe")
                ? result.messages().get("Probe").messages()
                : 0;
    }

    @ParameterizedTest
    @ValueSource(strings = {RAFT, ETCD})
    void aCrashIsDetectedWithinAFewRoundTrips(String cluster) {
        RunResult adaptive = run(ENABLED, cluster, IDLE, CRASH);
        RunResult fixed = run("", cluster, IDLE, CRASH);

        assertThat(metric(adaptive, "leaderDetectionSecondsMean")).isBetween(0.05, 0.6);
        assertThat(metric(adaptive, "leaderChanges")).isEqualTo(1);
        assertThat(metric(fixed, "leaderDetectionSecondsMean")).isBetween(0.7, 2.05);
        assertThat(probes(fixed)).isZero();
    }

    @Test
    void stickinessEndsWithTheAdaptedTimeout() {
        assertThat(metric(run(ENABLED, RAFT, IDLE, "faults: [{crash: {node: 0, at: 9s}}]"), "electionsStarted"))
                .isPositive();
    }

    @Test
    void appendsReplaceTheAdditionalHeartbeats() {
        RunResult idle = run(ENABLED, RAFT, IDLE);
        RunResult loaded = run(ENABLED, RAFT, "workload: {openLoop: {rate: 100, operations: {readShare: 0}}}");

        assertThat(metric(idle, "preVotesStarted")).isZero();
        assertThat(metric(loaded, "preVotesStarted")).isZero();
        assertThat(probes(loaded)).isLessThan(probes(idle) * 2 / 3);
    }

    @Test
    void preVoteAbsorbsTheFalseDetectionsOfASuddenDelay() {
        RunResult result = run(ENABLED, RAFT, IDLE, "faults: [{degrade: {at: 5s, delay: 200ms}}]");

        assertThat(metric(result, "preVotesStarted")).isBetween(1.0, 4.0);
        assertThat(metric(result, "electionsStarted")).isZero();
        assertThat(result.measures()).doesNotContainKey("leaderDetectionSecondsMean");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause: {node: 1, at: 5s, lasts: 2s}",
                "pause: {node: 0, at: 5s, lasts: 30ms}",
                "clock: {node: 0, at: 3s, step: -1h, driftPartsPerMillion: -200000}",
                "clock: {node: 1, at: 3s, step: 1h, driftPartsPerMillion: 200000}"
            })
    void theLeaderSurvivesShortPausesAndWrongClocks(String fault) {
        RunResult result = run(ENABLED, RAFT, IDLE, "faults: [{" + fault + "}]");

        assertThat(metric(result, "electionsStarted")).isZero();
        assertThat(result.measures()).doesNotContainKey("leaderDetectionSecondsMean");
    }

    @Test
    void probesDoNotKeepALeaderWhoseAppendsAreLost() {
        RunResult result =
                run(ENABLED, RAFT, IDLE, "faults: [{dropMessages: {type: AppendEntries, at: 4s, lasts: 3s}}]");

        assertThat(metric(result, "quorumsLost")).isPositive();
    }

    @Test
    void followersKeepTheConfiguredTimeoutsUnderALeaderWithoutTheOption() {
        String override = "overrides: [{nodes: [0], options: {elections: {adaptive: {enabled: false}}}}]";

        assertThat(metric(run(ENABLED, RAFT, IDLE, CRASH, override), "leaderDetectionSecondsMean"))
                .isGreaterThan(0.7);
    }

    @Test
    void aGroupQuiescesAndStillReplacesItsLeader() {
        String options = ENABLED + ", quiescence: {enabled: true, idleAfter: 3s, probeInterval: 200ms}";
        RunResult idle = run(options, RAFT, IDLE);

        assertThat(metric(idle, "preVotesStarted")).isZero();
        assertThat(probes(idle)).isPositive().isLessThan(probes(run(ENABLED, RAFT, IDLE)) / 2);
        assertThat(metric(run(options, RAFT, IDLE, CRASH), "leaderChanges")).isEqualTo(1);
    }

    @Test
    void groupsOnSharedMachinesAdapt() {
        RunResult result = run(
                ENABLED, "protocol: raft\nnodes: 12\ngroups: 4\nmachines: {count: 4, cores: 1}", "clients: 0", CRASH);

        assertThat(metric(result, "leaderDetectionSecondsMax")).isLessThan(0.3);
        assertThat(metric(result, "leaderChanges")).isEqualTo(1);
    }

    @Test
    void leasesAreRejectedOnTheSameServerAndOnAnyOther() {
        String lease = "{nodes: [0], options: {" + LEASE + "}}";
        String adaptive = "{nodes: [1], options: {" + ENABLED + "}}";
        String leaseAlone = "{nodes: [0], options: {" + LEASE + ", elections: {adaptive: {enabled: false}}}}";
        String adaptiveAlone = "{nodes: [1], options: {" + ENABLED + ", reads: {mode: LOG}}}";

        assertRejected(ENABLED + ", " + LEASE, "");
        assertRejected(ENABLED, "overrides: [" + leaseAlone + "]");
        assertRejected(LEASE, "overrides: [" + adaptiveAlone + "]");
        assertRejected("", "overrides: [" + lease + ", " + adaptive + "]");
    }

    private static void assertRejected(String options, String overrides) {
        assertThatThrownBy(() -> run(options, RAFT, overrides))
                .hasMessageContainingAll("elections.adaptive.enabled=true", "reads.mode=LEASE");
    }
}
