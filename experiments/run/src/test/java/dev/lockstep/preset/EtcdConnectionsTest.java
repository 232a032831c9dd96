package dev.lockstep.preset;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.TrafficByKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The etcd presets send entries, snapshots and other messages on separate connections. */
class EtcdConnectionsTest {

    private static final String SHARED = "replication: {separateConnections: false}";
    private static final String COMPACTING = "snapshots: {everyEntries: 5, trailingEntries: 0, chunkBytes: 100000}";

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void heartbeatsDoNotKeepTheWindowOfTheEntriesOpen(int groups) {
        RunResult result = run(groups, "", writes(0.7, "100kB", 28));

        assertPassed(result);
        assertThat(result.wholeRunLatency().p50Millis()).isBetween(200.0, 400.0);
        assertThat(sent(result, "Rejected")).isZero();
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "network: {loss: 0.02}",
                "faults: [{degrade: {at: 0s, from: [0], bandwidth: 1Mbps}}]",
                "faults: [{degrade: {at: 0s, from: [0], bandwidth: 1Mbps}}]\nnetwork: {congestionControl: NONE}",
                "network: {bandwidth: {rate: 8Mbps, queue: 16kB}, congestionControl: NONE}"
            })
    void heartbeatsOvertakeEntriesWithoutARejection(String network) {
        RunResult result = run("", network, writes(10, "200kB", 2));

        assertThat(result.measures().get("highestTerm").intValue()).isEqualTo(1);
        assertThat(sent(result, "Rejected")).isZero();
    }

    @Tag("ci")
    @Test
    void aSlowEntryDeposesTheLeaderOnlyOnASharedConnection() {
        String[] fields = {"network: {loss: 0.02}", writes(1, "500kB", 3)};

        assertThat(run(SHARED, fields).measures().get("highestTerm").intValue()).isGreaterThan(1);
        assertThat(run("", fields).measures().get("highestTerm").intValue()).isEqualTo(1);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"", COMPACTING, "quiescence: {enabled: true}", "elections: {adaptive: {enabled: true}}"})
    void aFollowerGetsTheEntriesThatItMissedWithoutAFurtherWrite(String options) {
        RunResult result = run(
                options,
                writes(5, "50kB", 4),
                "checks: {synchronousHop: 200ms}",
                "faults: [{crash: {node: 2, at: 1s, lasts: 5s}}]");

        assertPassedExcept(result, "recovery");
        assertThat(sent(result, "Rejected")).isBetween(1L, 3L);
    }

    /** The member has held its clients' writes, and forwards them as soon as any connection reveals the leader. */
    @Tag("ci")
    @Test
    void aMemberThatRejoinsLosesNoWritesOnAnOldConnection() {
        Scenario scenario = Scenario.fromYaml("""
                preset: etcd-3.5
                nodes: 3
                clients: 3
                rtt: 10ms
                options: {initialState: {term: 1, leader: 0}}
                workload: {openLoop: {rate: 30, start: 2s, stop: 14s, operations: {readShare: 0}}}
                faults: [{isolate: {node: 2, at: 3s, lasts: 9s}}]
                duration: 22s
                """);
        for (long seed = 1; seed <= 20; seed++) {
            // of about 100 writes during the outage, those of its last 7 s have not timed out
            assertThat(Runner.run(scenario, seed).operations().abandoned()).isLessThan(65);
        }
    }

    @Test
    void allServersMustUseTheSameConnections() {
        assertThatThrownBy(() -> run("", "overrides: [{nodes: [1], options: {" + SHARED + "}}]"))
                .hasMessageContaining("replication.separateConnections=false must be the same on all servers");
    }

    private static String writes(double rate, String size, int seconds) {
        return "workload: {openLoop: {start: 1s, rate: " + rate + ", stop: " + seconds
                + "s, operations: {readShare: 0, valueSize: " + size + "}}}";
    }

    private static RunResult run(String options, String... fields) {
        return run(1, options, fields);
    }

    private static RunResult run(int groups, String options, String... fields) {
        String yaml = "preset: etcd-3.4\nrtt: 100ms\nduration: 90s\n"
                + "groups: " + groups + "\nnodes: " + 3 * groups + "\nclients: " + groups + "\n"
                + "options: {initialState: {term: 1, leader: 0}, " + options + "}\n" + String.join("\n", fields);
        return Runner.run(Scenario.fromYaml(yaml), 1);
    }

    private static long sent(RunResult result, String type) {
        TrafficByKind traffic = result.messages().get(type);
        return traffic == null ? 0 : traffic.messages();
    }
}
