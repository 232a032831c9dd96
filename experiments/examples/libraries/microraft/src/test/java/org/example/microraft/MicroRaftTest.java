package org.example.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.measure.ActionOutcome;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The library in whole runs. */
class MicroRaftTest {

    private static final String SCENARIO = """
        name: registers
        protocol: microraft
        nodes: 3
        clients: 2
        options:
          leaderHeartbeatPeriod: 1s
          leaderHeartbeatTimeout: 2s
          leaderElectionTimeout: 300ms
          commitCountToTakeSnapshot: 50
        workload:
          closedLoop: {outstanding: 2, thinkTime: 50ms, operations: {keys: {count: 3}, writes: {put: 1, append: 1}}}
        duration: 20s
        checks: {linearizability: true}
        """;

    private static RunResult run(String more, long seed) {
        return Runner.run(Scenario.fromYaml(SCENARIO + more.stripIndent()), seed);
    }

    private static RunResult holds(String more, long seed) {
        RunResult result = run(more, seed);
        assertThat(result.status()).as("%s", result.checks()).isEqualTo(CheckStatus.PASSED);
        assertThat(result.operations().succeeded()).isGreaterThan(100);
        return result;
    }

    @Test
    void anotherServerLeadsWhenTheLeaderCrashes() {
        RunResult result = holds("faults: [{crash: {node: leader, at: 5s, restartAfter: 5s, disk: LOSE_UNSYNCED}}]", 1);

        assertThat(result.measures().get("elections").longValue()).isEqualTo(2);
        assertThat(result.measures().get("longestLeaderlessSeconds").doubleValue())
                .isBetween(1.0, 5.0);
    }

    @Test
    void aRunRepeats() {
        String faults = "randomFaults: {from: 2s, healAt: 15s}";

        assertThat(run(faults, 3).fingerprint()).isEqualTo(run(faults, 3).fingerprint());
        assertThat(run(faults, 3).fingerprint()).isNotEqualTo(run(faults, 4).fingerprint());
    }

    /** With seeds that do not meet what is in the folder found. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 5, 6, 7})
    void whateverHappensAnswersAreThoseOfOneServer(long seed) {
        holds("""
            randomFaults: {from: 2s, healAt: 15s}
            randomAdministration: {from: 2s, until: 15s, actions: 6}
            """, seed);
    }

    @Test
    void aServerWithoutItsDiskCatchesUpByASnapshot() {
        RunResult result = holds("""
            faults:
              - crash: {node: 2, at: 10s, restartAfter: 1s, disk: WIPE}
            """, 1);

        assertThat(result.measures().get("snapshotsInstalled").longValue()).isPositive();
    }

    @Test
    void aServerWhoseDiskHasErrorsComesBackWhenItWorksAgain() {
        RunResult result = holds("""
            faults:
              - diskErrors: {node: leader, at: 5s, lasts: 2s}
              - crash: {node: 0, at: 12s}
              - crash: {node: 0, at: 12s}
            """, 1);

        assertThat(result.measures().get("elections").longValue()).isGreaterThanOrEqualTo(2);
        assertThat(result.succeededPerSecond().get(18))
                .as("two of three servers are enough")
                .isPositive();
    }

    /** As somebody new: its former self was removed for good. */
    @Test
    void aServerThatWasRemovedCanBeAddedAgain() {
        RunResult result = holds("""
            administration:
              - {at: 4s, action: {removeServer: {server: 2}}}
              - {at: 6s, action: {addServer: {server: 2}}}
              - {at: 8s, action: {transferLeadership: {server: 2}}}
              - {at: 10s, action: {removeServer: {server: 2}}}
              - {at: 15s, action: {addLearner: {server: 2}}}
            """, 1);

        assertThat(result.administration()).extracting(ActionOutcome::outcome).containsOnly(ActionOutcome.Kind.DONE);
    }

    @Test
    void withoutSessionsAWriteThatIsAskedForAgainMayTakePlaceTwice() {
        String crash = "faults: [{degrade: {at: 2s, lasts: 15s, delay: 1ms, loss: 0.2}}]";
        Scenario blind = Scenario.fromYaml(
                SCENARIO.replace("options:\n", "options:\n  writeRetries: BLIND\n  clientTimeout: 20ms\n") + crash);

        assertThat(Runner.run(blind, 1).violations())
                .extracting(Violation::invariant)
                .containsExactly("linearizability");
        holds(crash, 1);
    }

    @Test
    void whatAnyServerHasMayBeOld() {
        Scenario stale = Scenario.fromYaml(SCENARIO.replace("options:\n", "options:\n  reads: EVENTUAL_CONSISTENCY\n")
                + "faults: [{isolate: {node: 1, at: 5s, lasts: 2s}}]");

        assertThat(Runner.run(stale, 1).violations())
                .extracting(Violation::invariant)
                .containsExactly("linearizability");
    }

    @Test
    void everyReportedMetricIsRegistered() {
        List<String> registered =
                new MicroRaftProtocol().metrics().stream().map(Metric::name).toList();

        new MicroRaftProtocol()
                .measures(MicroRaftOptions.DEFAULTS, new Cluster(3, 1))
                .forEach(measure -> measure.report(
                        0, (name, value) -> assertThat(registered).contains(name)));
    }
}
