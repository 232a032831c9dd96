package dev.lockstep.catalog;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.byzantine.Behaviours;
import dev.lockstep.pbft.PbftProtocol;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** PBFT survives up to f liars whatever they do, and a plan with more of them breaks it. */
class PbftByzantineTest {

    private static final Scenario PLAIN = new PbftByzantine().scenario();

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"4, MACS, 300ms", "4, SIGNATURES, 20ms", "5, MACS, 20ms", "7, SIGNATURES, 300ms", "10, MACS, 300ms"})
    void safetyAndLivenessHoldWithFLiarsDrawnFromTheSeed(int nodes, String authentication, String timeout) {
        Scenario scenario = with(
                PLAIN,
                List.of(
                        "nodes=" + nodes,
                        "options.authentication=" + authentication,
                        "options.viewChangeTimeout=" + timeout));
        for (long seed : SampleSize.seeds(4)) {
            assertPassed(Runner.run(scenario, seed));
        }
    }

    static Stream<String> behaviours() {
        return new Behaviours(new PbftProtocol().behaviours()).names().stream();
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @MethodSource("behaviours")
    void oneReplicaOfFourOrOneClientMayDoThisForEver(String behaviour) {
        boolean ofClient =
                new Behaviours(new PbftProtocol().behaviours()).named(behaviour).isForClients();
        for (String victims : List.of("[]", "[2, 3, 5]")) {
            Scenario scenario = withFaults("{byzantine: {node: " + (ofClient ? 4 : 0) + ", at: 500ms, behaviour: "
                    + behaviour + ", victims: " + victims + "}}");
            RunResult result = Runner.run(with(scenario, List.of("duration=40s")), 1);
            assertPassed(result);
            assertThat(result.operations().succeeded()).isGreaterThan(100);
        }
    }

    /** Requests are only named in batches, and each batch with one of the liar's has to be fetched. */
    @Tag("ci")
    @Test
    void aClientThatAsksReplicasForDifferentThingsDoesNotHoldUpOthersForEver() {
        Scenario scenario = with(
                withFaults("{byzantine: {node: 4, at: 500ms, behaviour: conflicting-requests, victims: [1, 2]}}"),
                List.of(
                        "options={batching: {inlineBytes: 0}, log: {checkpointInterval: 4, watermarkDistance: 8}, "
                                + "viewChangeTimeout: 100ms, statusInterval: 100ms, clients: {retryTimeout: 100ms}}",
                        "workload={openLoop: {start: 1s, arrivals: CONSTANT, rate: 200, operations: {keys: {count: 1}}}}",
                        "duration=13s"));
        assertPassed(Runner.run(scenario, 1));
    }

    @Test
    void agreementBreaksWithTwoTwinsOfFourAndTheyAreNamed() {
        Scenario scenario = withFaults("{byzantine: {node: 0, at: 1s, behaviour: twins, victims: [3, 4]}}, "
                + "{byzantine: {node: 1, at: 1s, behaviour: twins, victims: [3, 4]}}");
        List<Violation> found = LongStream.rangeClosed(1, 5)
                .mapToObj(seed -> Runner.run(scenario, seed).violations())
                .flatMap(List::stream)
                .toList();
        assertThat(found).isNotEmpty().allSatisfy(violation -> {
            assertThat(violation.invariant()).isEqualTo("agreement");
            assertThat(violation.detail())
                    .contains("replicas 0, 1 voted for different batches in the same slot")
                    .contains("the fault plan exceeds f = 1 of n = 4", "outside the fault model of pbft");
        });
    }

    @Test
    void colludingEquivocatorsBeyondFBreakAgreementToo() {
        Scenario scenario = withFaults("{byzantine: {node: 0, at: 0s, behaviour: equivocate, victims: [3]}}, "
                + "{byzantine: {node: 1, at: 0s, behaviour: equivocate, victims: [3]}}");
        assertThat(Runner.run(scenario, 1).violations())
                .extracting(Violation::invariant)
                .containsExactly("agreement");
    }

    /** What looks Byzantine but is in the links; node 0 does it. */
    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "degrade: {at: 1s, lasts: 2s, from: [0], loss: 1}", // silent
                "degrade: {at: 1s, lasts: 2s, from: [0], delay: 290ms}", // delay just under the timeout
                "oneWay: {at: 1s, lasts: 2s, from: [0], to: [2, 3]}", // selective send
                "degrade: {at: 1s, lasts: 2s, from: [0], duplicate: 1}" // duplicate
            })
    void linkFaultsThatLookByzantineAreTolerated(String fault) {
        assertPassed(Runner.run(with(withFaults("{" + fault + "}"), List.of("duration=20s")), 1));
    }

    @Test
    void aPermanentCrashOfThePrimaryIsTolerated() {
        Scenario scenario = with(withFaults("{crash: {node: 0, at: 1s}}"), List.of("duration=20s"));

        // these checks wait for all faults to heal
        assertPassedExcept(Runner.run(scenario, 1), "recovery", "replicas-catch-up", "participants-keep-up");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodes=3 | nodes=3 must be at least 4",
                "randomFaults.byzantine.replicas=2 | byzantine.replicas=2 must be at most 1",
                "faults=[{byzantine: {node: 9, at: 1s, behaviour: silent}}] | node=9 must be a node id from 0 to 6",
                "faults=[{byzantine: {node: 0, at: 1s, behaviour: lie}}] | behaviour=lie must be one of: silent",
                "faults=[{byzantine: {node: 4, at: 1s, behaviour: gaps}}] |"
                        + " behaviour=gaps must be a behaviour of a client, but is for replicas only",
                "faults=[{byzantine: {node: 0, at: 1s, behaviour:"
                        + " bad-authenticators}}] | must be a behaviour of a replica, but is for clients only",
            })
    void whatCannotBeIsRefusedWithTheReason(String assignment, String reason) {
        assertThatThrownBy(() -> with(PLAIN, List.of(assignment))).hasMessageContaining(reason);
    }

    @Test
    void aProtocolWithoutABoundIsNotHeldToOne() {
        Scenario queue = new Queueing().scenario();
        assertThatThrownBy(() -> with(queue, List.of("checks.synchronousHop=10ms")))
                .hasMessageContaining("checks.synchronousHop=10ms must not be set with protocol=queue");
    }

    @Test
    void aProtocolThatTrustsAllReplicasGetsNoLiars() {
        Scenario raft = new RaftUnderFaults().scenario();
        assertThatThrownBy(() -> with(raft, List.of("randomFaults.byzantine.faults=1")))
                .hasMessageContaining("byzantine.faults=1 must be 0: the protocol tolerates no Byzantine replica");
    }

    private static Scenario with(Scenario scenario, List<String> assignments) {
        return ScenarioTree.of(scenario).with(assignments).bind();
    }

    private static Scenario withFaults(String faults) {
        return with(PLAIN, List.of("randomFaults=null", "faults=[" + faults + "]"));
    }
}
