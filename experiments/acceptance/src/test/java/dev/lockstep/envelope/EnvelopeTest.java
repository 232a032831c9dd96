package dev.lockstep.envelope;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.envelope.Incident.Kind;
import dev.lockstep.envelope.Incident.Outcome;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sample of the {@link Envelope} at half of the capacity, and PBFT under load with other faults. */
@Tag("slow")
@Tag("full")
class EnvelopeTest {

    @ParameterizedTest
    @CsvSource({
        "raft, 4, true, 10, CRASH",
        "raft, 4, false, 10, BURST",
        "raft, 16, false, 10, PAUSE",
        "pbft, 4, false, 10, CRASH",
        "pbft, 4, true, 10, BURST",
        "pbft, 7, false, 10, ISOLATE",
        "etcd-3.4, 4, false, 50, PAUSE",
        "etcd-3.5, 4, true, 20, CRASH",
        "etcd-3.6, 4, false, 50, WIPE",
        "gossip, 4, false, 100, CRASH",
        "gossip, 4, false, 30, BURST",
        "anti-entropy, 4, true, 100, WIPE",
        "broadcast, 16, false, 100, ISOLATE",
        "swim, 4, false, 100, PAUSE",
        "memberlist-lan, 4, false, 100, BURST",
        "memberlist-wan, 4, true, 100, CRASH"
    })
    void theLoadIsServedAgainWithinTheBound(String system, int nodes, boolean acrossRegions, int slowdown, Kind kind) {
        Outcome outcome = atHalfCapacity(new Setup(system, nodes, acrossRegions, slowdown, List.of()), kind);

        assertThat(outcome).matches(Outcome::isWithinEnvelope);
        assertThat(outcome.result().measures()).doesNotContainKey("retryAmplification");
    }

    @ParameterizedTest
    @CsvSource({
        "raft, LARGE, 62, NO_QUORUM",
        "raft, NARROW, 538, NO_QUORUM",
        "pbft, LARGE, 208, NO_QUORUM",
        "pbft, LARGE_IMPATIENT, 208, CRASH",
        "pbft, IMPATIENT, 1810, BURST"
    })
    void aLimitedLinkDrainsItsBacklog(String system, Setup.Variant variant, double capacity, Kind kind) {
        Setup setup = new Setup(system, 4, false, 1, variant, List.of());

        assertThat(new Incident(setup, capacity, capacity, 0.5, kind).run(1)).matches(Outcome::isWithinEnvelope);
    }

    /** The bound does not cover the cycles in which the nodes pass the burst on. */
    @Test
    void rumorRecoversLateFromABurst() {
        Outcome outcome = atHalfCapacity(new Setup("rumor", 4, false, 100, List.of()), Kind.BURST);

        assertThat(outcome.recoverySeconds()).isLessThan(2 * outcome.incident().boundSeconds());
    }

    @ParameterizedTest
    @CsvSource({"pbft, BURST, 0.5", "raft, NO_QUORUM, 0.6"})
    void withoutFlowControlRetriesSustainTheOverload(String system, Kind kind, double load) {
        double capacity = new Setup(system, 4, false, 10, List.of()).measureCapacity();
        Setup setup = new Setup(system, 4, false, 10, List.of("flowControl=false"));
        Outcome outcome = new Incident(setup, capacity, capacity, load, kind).run(1);

        assertThat(outcome.recoverySeconds()).isInfinite();
        assertThat(outcome.result().measures()).containsKey("retryAmplification");
    }

    @Test
    void aWipedPbftReplicaVotesAgainUnderLoad() {
        RunResult result = Runner.run(
                loadedPbft("{crash: {node: 2, at: 2s, restartAfter: 1s, disk: WIPE}}, {crash: {node: 3, at: 5s}}"), 1);

        assertThat(result.measures().get("stateTransfers").intValue()).isEqualTo(1);
        assertThat(result.faultImpacts().get(1).outageSeconds()).isLessThan(0.1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{byzantine: {node: 0, at: 2s, behaviour: censorship, victims: [4]}}",
                "{byzantine: {node: 4, at: 2s, lasts: 100ms, behaviour: bad-authenticators}}",
                "{partition: {at: 2s, lasts: 5s, groups: [[0], [4, 5]]}}",
                "{crash: {node: 0, at: 2s, restartAfter: 500ms}}"
            })
    void pbftServesEveryClientUnderLoad(String fault) {
        RunResult result = Runner.run(loadedPbft(fault), 1);

        assertThat(result.checks())
                .noneMatch(check -> check.status() == CheckStatus.FAILED || check.status() == CheckStatus.UNDECIDED);
        assertThat(result.operations().succeeded())
                .isEqualTo(result.operations().invoked());
    }

    @ParameterizedTest
    @ValueSource(strings = {"""
        protocol: pbft
        nodes: 4
        options: {clients: {giveUpAfter: 3s}}
        faults: [{crash: {node: 0, at: 3s}}, {crash: {node: [1, 2], at: 3s, restartAfter: 8s}}]
        duration: 40s
        """, """
        protocol: raft
        nodes: 3
        options: {giveUpAfter: 2s}
        network: {topology: {mesh: {delay: 100ms}}}
        workload: {openLoop: {rate: 8000}}
        faults: [{partition: {at: 0s, lasts: 3s, groups: [[0], [1], [2]]}}]
        duration: 15s
        """})
    void clientsThatGiveUpAreServedAgainAfterAnOutage(String yaml) {
        RunResult result = Runner.run(Scenario.fromYaml(yaml), 1);

        assertThat(result.undecided()).isEmpty();
        assertThat(result.operations().succeeded())
                .isGreaterThan(result.operations().invoked() / 2);
    }

    private static Scenario loadedPbft(String faults) {
        return ScenarioTree.parse(
                        "{protocol: pbft, nodes: 4, workload: {openLoop: {rate: 5000, stop: 8s}}, duration: 14s, faults: ["
                                + faults + "]}")
                .bind();
    }

    private static Outcome atHalfCapacity(Setup setup, Kind kind) {
        double capacity = setup.measureCapacity();
        return new Incident(setup, capacity, capacity, 0.5, kind).run(1);
    }
}
