package dev.lockstep.preset;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Verdicts;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected latencies and failures were measured on three members of etcd 3.4.23. */
class EtcdPresetTest {

    private static Scenario etcd(String... fields) {
        return Scenario.fromYaml("name: etcd\npreset: etcd\nnodes: 3\n" + String.join("\n", fields));
    }

    private static String clientsAt(String members) {
        return "options: {initialState: {term: 1, leader: 0}, requests: {members: [" + members + "]}}";
    }

    private static String load(int rate, int readShare) {
        return "workload: {openLoop: {rate: " + rate + ", operations: {readShare: " + readShare + "}}}";
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"0, 0, 85", "1, 1, 259"})
    void medianLatenciesAreWithinTenPercent(String member, int readShare, double measuredMillis) {
        RunResult result = Runner.run(etcd("rtt: 80ms", "duration: 10s", clientsAt(member), load(100, readShare)), 1);

        assertThat(result.wholeRunLatency().p50Millis()).isCloseTo(measuredMillis, withinPercentage(10));
    }

    @Tag("ci")
    @Test
    void writesThatWereForwardedToADeadLeaderFailAfterSevenSeconds() {
        String crash = "faults: [{crash: {node: 0, at: 2s}}]";
        Scenario scenario = etcd("duration: 12s", clientsAt("1, 2"), load(40, 0), crash);
        List<RunResult> results = IntStream.rangeClosed(1, 8)
                .mapToObj(seed -> Runner.run(scenario, seed))
                .toList();

        assertThat(results).allSatisfy(Verdicts::assertPassed);
        assertThat(results.stream()
                        .mapToLong(result -> result.operations().abandoned())
                        .average()
                        .orElseThrow())
                .isCloseTo(50, withinPercentage(25));
        Scenario shorter = etcd("duration: 8900ms", clientsAt("1, 2"), load(40, 0), crash);
        assertThat(Runner.run(shorter, 1).operations().abandoned()).isZero();
    }

    /** The follower that ticks first draws the shortest of five timeouts in a fifth of the runs, and the other's lease still holds. */
    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"false, 2, 8", "true, 0, 1"})
    void withoutPreVoteTheLeaderLeaseCausesSecondElections(boolean preVote, long min, long max) {
        Scenario scenario = etcd(
                "settings: {heartbeat-interval: 500, election-timeout: 2500, pre-vote: " + preVote + "}",
                "duration: 15s",
                "clients: 1",
                clientsAt("1"),
                "workload: {openLoop: {rate: 1, operations: {readShare: 1}}}",
                "faults: [{crash: {node: 0, at: 2s}}]");

        assertThat(IntStream.rangeClosed(1, 20)
                        .filter(seed -> Runner.run(scenario, seed)
                                        .measures()
                                        .get("highestTerm")
                                        .longValue()
                                > 2)
                        .count())
                .isBetween(min, max);
    }

    @Test
    void aGracefulStopOfTheLeaderNeedsNoElectionTimeout() {
        RunResult result = Runner.run(
                etcd("duration: 12s", clientsAt("1, 2"), load(40, 0), "faults: [{stop: {node: 0, at: 2s}}]"), 1);

        assertThat(result.measures().get("leaderChanges").intValue()).isEqualTo(1);
        assertThat(result.operations().abandoned()).isLessThanOrEqualTo(1);
        assertThat(result.wholeRunLatency().maxMillis()).isLessThan(100);
    }

    @Tag("ci")
    @Test
    void underRandomFaultsItIsLinearizableAndRecovers() {
        Scenario scenario = etcd(
                "duration: 200s",
                "randomFaults: {}",
                "checks: {linearizability: true, synchronousHop: 50ms}",
                "workload: {openLoop: {rate: 10, operations: {keys: {count: 5}}}}");
        for (int seed = 1; seed <= 2; seed++) {
            RunResult result = Runner.run(scenario, seed);

            assertThat(result.checked()).contains("linearizability");
            assertPassed(result);
            assertThat(result.undecided()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--election-timeout: 2000, --pre-vote", "ETCD_ELECTION_TIMEOUT: '2000', ETCD_PRE_VOTE: 'true'"})
    void flagsAndEnvironmentVariablesAreSettings(String settings) {
        assertThat(etcd("settings: {" + settings + "}"))
                .isEqualTo(etcd("settings: {election-timeout: 2000, pre-vote: true}"));
    }

    @Test
    void timeoutsAreRoundedDownToWholeTicks() {
        RaftOptions options = (RaftOptions) etcd("settings: {heartbeat-interval: 300, election-timeout: 2000}")
                .options();

        assertThat(options.electionTimeoutMin()).isEqualTo(Duration.ofMillis(1800));
        assertThat(options.requests().timeout()).isEqualTo(Duration.ofMillis(8600));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "heartbeat-interval: 201 | must be at least 5 times heartbeat-interval=201",
                "heartbeat-interval: 0 | must be a positive integer",
                "heartbeat-interval: 1500us | must be a positive integer",
                "election-timeout: 50001 | must be at most 50000",
                "snapshot-count: -1 | must be an integer of at least 0",
                "election-timeout: 900, ETCD_ELECTION_TIMEOUT: 900 | must not be given twice",
                "pre-vote: maybe | must be true or false"
            })
    void settingsThatEtcdRejectsAreRejected(String setting, String message) {
        assertThatThrownBy(() -> etcd("settings: {" + setting + "}")).hasMessageContaining(message);
    }
}
