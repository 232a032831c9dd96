package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftWitnessTest {

    private static final String OPTIONS = "options: {witnesses: [2], initialState: {term: 1, leader: 0}}";
    private static final String CHECKS = "checks: {watchdog: 5s, linearizability: true}";

    /** Server 1 misses what is committed between 2 s and 3 s. */
    private static final String LAG = "{crash: {node: 1, at: 2s, lasts: 2s}}";

    private static RunResult run(String... fields) {
        return Runner.run(
                Scenario.fromYaml("protocol: raft\nduration: 25s\nworkload: {openLoop: {rate: 10}}\n"
                        + String.join("\n", fields)),
                1);
    }

    @Test
    void theClusterIsUnavailableUntilTheOnlyServerWithACommittedEntryReturns() {
        RunResult result =
                run("nodes: 3", OPTIONS, CHECKS, "faults: [" + LAG + ", {crash: {node: 0, at: 3s, lasts: 12s}}]");

        assertPassed(result);
        assertThat(result.undecided()).isEmpty();
        assertThat(result.wholeRunLatency().maxMillis()).isBetween(11_500.0, 16_000.0);
    }

    @Test
    void nothingIsOwedIfThatServerNeverReturns() {
        RunResult result = run("nodes: 3", OPTIONS, CHECKS, "faults: [" + LAG + ", {crash: {node: 0, at: 3s}}]");

        assertPassed(result);
        assertThat(result.checks().toString()).contains("service returned in the calm phase");
    }

    @Test
    void aStallIsAViolationIfAnUpToDateServerCouldLead() {
        String slowElections =
                OPTIONS.replace("{witnesses", "{electionTimeoutMin: 9s, electionTimeoutMax: 10s, witnesses");
        String faults = "faults: [{crash: {node: 0, at: 3s}}]";

        assertPassed(run("nodes: 3", OPTIONS, CHECKS, faults));
        assertThat(run("nodes: 3", slowElections, CHECKS, faults).violations().toString())
                .contains("client-starved");
    }

    @Test
    void eachGroupHasItsWitnessAndItsAttachedClients() {
        RunResult result = run("nodes: 6\ngroups: 2\nclients: 6", CHECKS, """
                options:
                  witnesses: [1]
                  tickTimers: true
                  leaderPriorities: [1, 0, 2]
                  snapshots: {everyEntries: 10, trailingEntries: 0}
                  requests: {forwarding: true, timeout: 7s, maxUncommitted: 100, maxBackoff: 4s}
                faults:
                  - stop: {node: 5, at: 6s, lasts: 2s}
                  - crash: {node: 1, at: 6s, lasts: 8s}
                """);

        assertPassed(result);
        assertThat(result.undecided()).isEmpty();
        assertThat(result.operations().succeeded()).isGreaterThan(200);
        assertThat(result.measures().get("snapshotsInstalled").longValue()).isPositive();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "options: {witnesses: [0, 1, 2]} | must not be a majority of the voters",
                "options: {witnesses: [1, 2]} | must not be a majority of the voters",
                "options: {witnesses: [3]} | must contain only servers from 0 to 2",
                "options: {witnesses: [2, 2]} | each at most once",
                "options: {witnesses: [2], leaderPriorities: [1, 1, 1]} | must be 0 for server 2",
                "options: {witnesses: [2], requests: {forwarding: true, timeout: 1s, members: [2]}} | serves no clients",
                "options: {witnesses: [2], initialState: {term: 1, leader: 2}} | a witness never leads",
                "options: {witnesses: [2], initialState: {term: 1, logLengths: [1, 1, 2]}} | that is not a witness",
                "overrides: [{nodes: [2], options: {witnesses: [2]}}] | must be the same on all servers"
            })
    void impossibleSettingsAreRejected(String fields, String message) {
        assertThatThrownBy(() -> run("nodes: 3", fields)).hasMessageContaining(message);
    }

    @Test
    void leadershipCannotBeTransferredToAWitness() {
        assertThatThrownBy(() ->
                        run("nodes: 3", OPTIONS, "administration: [{at: 1s, action: {transferLeadership: {to: 2}}}]"))
                .hasMessageContaining("to=2 must not be a witness");
    }
}
