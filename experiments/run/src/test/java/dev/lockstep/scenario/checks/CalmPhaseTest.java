package dev.lockstep.scenario.checks;

import static dev.lockstep.scenario.CheckStatus.FAILED;
import static dev.lockstep.scenario.CheckStatus.PASSED;
import static dev.lockstep.scenario.CheckStatus.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.data.RecordCopy;
import dev.lockstep.host.DiskFate;
import dev.lockstep.measure.waits.Watchdog;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Judge;
import dev.lockstep.scenario.Machinery;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The calm phase of {@code progress}, mostly on stores whose limit is five seconds. */
class CalmPhaseTest {

    private static final String NO_QUORUM = "faults=[crash: {node: [0, 1], at: 4s}]";
    private static final String QUIRKY = "protocol=quirky; nodes=1; ";
    private static final String REJECTS_SOME = "options={victims: EVERY_TWENTIETH, fails: true}";

    private static Scenario scenario(String changes) {
        return ScenarioTree.parse("""
                        protocol: neglectful
                        nodes: 3
                        clients: 2
                        workload: {openLoop: {rate: 40, operations: {keys: {count: 10}}}}
                        duration: 10s
                        """).with(List.of(changes.split("; "))).bind();
    }

    private static CheckResult progress(String changes) {
        return progress(Runner.run(scenario(changes), 3));
    }

    private static CheckResult progress(RunResult result) {
        return result.checks().stream()
                .filter(check -> check.name().equals("progress"))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol=raft; " + NO_QUORUM,
                "protocol=raft; checks.watchdog=1s; faults=[partition: {groups: [[0], [1], [2]], at: 4s}]",
                "protocol=raft; workload={closedLoop: {thinkTime: 50ms}}; " + NO_QUORUM,
                "protocol=raft; workload.openLoop.stop=6s; " + NO_QUORUM,
                "protocol=raft; faults=[isolate: {node: 4, at: 4s}]",
                "protocol=pbft; nodes=4; " + NO_QUORUM,
                "protocol=raft; faults=[degrade: {from: [0, 1], to: [0, 1, 2], at: 4s, delay: 10m}]",
                "protocol=gossip; faults=[crash: {node: all, at: 4s}]"
            })
    void aCorrectStoreThatEndsInAWaitPassesOnceItsFaultsHaveHealed(String changes) {
        CheckResult check = progress(changes);

        assertThat(check.status()).as(check.reason()).isEqualTo(PASSED);
        assertThat(check.reason()).contains("service returned in the calm phase");
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes=3", NO_QUORUM, "network.loss=0.05", "workload={closedLoop: {thinkTime: 50ms}}"})
    void aStoreThatStopsForGoodShortlyBeforeTheEndFails(String change) {
        RunResult result = Runner.run(scenario("options={victims: ALL, from: 7s}; " + change), 3);

        assertThat(result.violations()).singleElement().satisfies(violation -> {
            assertThat(violation.facts().rule()).isEqualTo("not-recovered");
            assertThat(violation.timeNanos()).isGreaterThan(15_000_000_000L);
            assertThat(violation.event()).isGreaterThan(result.events());
        });
    }

    /** The leader needs the crashed server for a quorum as soon as it has appended the removal of the third. */
    @Test
    void aRemovalThatTakesEffectInTheCalmPhaseIsNoFailure() {
        Scenario scenario = Scenario.fromYaml("""
                protocol: raft
                nodes: 3
                duration: 5s
                options: {initialState: {term: 1, leader: 1}}
                workload: {openLoop: {rate: 20}}
                faults: [crash: {node: 0, at: 2s}, pause: {node: 1, at: 3s, lasts: 2s}, pause: {node: 2, at: 3s, lasts: 2s}]
                administration: [{at: 4s, action: {removeServer: {server: 2}}}]
                """);

        assertThat(Runner.run(scenario, 1).status()).isEqualTo(PASSED);
    }

    @Test
    void aStoreThatIsAskedForNothingAfterItStopsIsNotBlamed() {
        RunResult result =
                Runner.run(scenario("protocol=raft; workload.openLoop.stop=3s; duration=2m; " + NO_QUORUM), 3);

        assertThat(progress(result).status()).isEqualTo(PASSED);
    }

    @Test
    void theRequestsOfACrashedClientAreNotOwed() {
        RunResult result = Runner.run(
                scenario("protocol=pbft; nodes=4; faults=[isolate: {node: 4, at: 3s}, crash: {node: 4, at: 4s}]"), 3);

        assertThat(progress(result).status()).isEqualTo(PASSED);
    }

    @Test
    void aKnownFailureInTheCalmPhaseIsCountedAndIsNoPass() {
        RunResult result = Runner.run(
                scenario(
                        "options={victims: ALL, from: 7s}; checks.known=[{name: stop, check: progress, message: got no response}]"),
                3);

        assertThat(result.status()).isEqualTo(UNDECIDED);
        assertThat(progress(result).reason()).isEqualTo("known failure stop occurred");
        assertThat(result.undecided()).isEmpty();
    }

    @Test
    void aKnownFailureDoesNotExcuseACheckThatIsUndecidedForAnotherReason() {
        Scenario scenario = scenario("options={victims: ALL, from: 7s}; faults=[crash: {node: 2, at: 1s}]; "
                + "checks={recovery: 5s, known: [{name: stop, check: progress, message: got no response}]}");
        RunResult result = Runner.run(scenario, 3);

        assertThat(result.verdict().isOpen()).isTrue();
        assertThat(Judge.openRuns(result.expectations(), CheckSummary.of(result.checks())))
                .isOne();
        List<CheckResult> withOtherReason = result.checks().stream()
                .map(check -> check.name().equals("recovery") ? RecordCopy.with(check, "reason", "another") : check)
                .toList();
        assertThat(Judge.openRuns(
                        result.expectations(), CheckSummary.of(result.checks()).plus(withOtherReason)))
                .isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                NO_QUORUM,
                "costs.apply=100ms",
                "groups=2; nodes=6; machines={count: 3}; faults=[crash: {machine: all, at: 4s}]"
            })
    void noMetricAndNoObserverSeesThePhase(String change) {
        List<Long> times = new ArrayList<>();
        Run calmed =
                Runner.prepare(scenario("protocol=raft; " + change), 3, List.of((nanos, _, _) -> times.add(nanos)));
        Run alone = Runner.prepare(scenario("protocol=raft; checks.watchdog=null; " + change), 3);

        RunResult result = calmed.execute(ProgressListener.NONE);
        RunResult expected = alone.execute(ProgressListener.NONE);

        assertThat(calmed.dispatchedEvents()).isGreaterThan(result.events());
        assertThat(times.getLast()).isLessThanOrEqualTo(10_000_000_000L);
        assertThat(result)
                .usingRecursiveComparison()
                .ignoringFields("wallSeconds", "cpuSeconds", "checks", "verdicts", "expectations")
                .isEqualTo(expected);
        assertThat(result.checks())
                .filteredOn(check -> !check.name().equals("progress"))
                .extracting(CheckResult::examined)
                .isSubsetOf(
                        expected.checks().stream().map(CheckResult::examined).toList());
        assertThat(calmed.fingerprint()).isEqualTo(alone.fingerprint());
        assertThat(calmed.effectiveFaults()).isEqualTo(alone.effectiveFaults());
        assertThat(calmed.operationsSoFar()).isEqualTo(alone.operationsSoFar());
    }

    @Test
    void aToleratedCrashIsNotHealedBecauseThatWouldHideAFailoverThatNeverHappens() {
        Run run = Runner.prepare(
                scenario(
                        "protocol=raft; faults=[crash: {node: 0, at: 7s, lasts: 4s}]; "
                                + "options={initialState: {term: 1, leader: 0}, electionTimeoutMin: 5s, electionTimeoutMax: 6s}"),
                3);

        assertThat(progress(run.execute(ProgressListener.NONE)).status()).isEqualTo(PASSED);
        assertThat(run.simulation().nowNanos()).isGreaterThan(11_000_000_000L);
        assertThat(run.simulation().isUp(0)).isFalse();
    }

    @Test
    void aRunThatServedNothingIsUndecidedAlthoughItsProbesSucceed() {
        CheckResult check = progress("protocol=raft; faults=[crash: {node: [0, 1], at: 0s}]");

        assertThat(check.status()).isEqualTo(UNDECIDED);
        assertThat(check.unit()).isEqualTo(Watchdog.PROBES);
    }

    @Test
    void theEventLimitOfTheRunDoesNotCutThePhase() {
        String changes = "protocol=raft; faults=[crash: {node: all, at: 4s}]";
        long events = Runner.run(scenario(changes), 3).events();

        assertThat(progress(changes + "; eventLimit=" + (events + 1)).status()).isEqualTo(PASSED);
    }

    @Test
    void impatientClientsExplainFailuresButNoRequestThatStaysPending() {
        String impatient = "protocol=neglectful-raft; options.raft.giveUpAfter=50ms; network.topology.mesh.delay=6ms;"
                + " options.victims=READS; options.from=5s; ";

        assertThat(progress(impatient + "options.rejects=false").status()).isEqualTo(FAILED);
        assertThat(progress(impatient + "options.rejects=true").status()).isEqualTo(UNDECIDED);
    }

    @Test
    void aSlightSlowdownExcusesNoFailures() {
        String failures = "options={victims: ALL, fails: true, from: 4s, until: 7s}; ";

        assertThat(progress(failures + "faults=[slow: {node: 0, at: 0s, diskFactor: 2}]")
                        .status())
                .isEqualTo(FAILED);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(strings = {"protocol=raft", "protocol=pbft; nodes=4", "protocol=gossip"})
    void aCorrectStorePassesOnBothSidesOfASlightSlowdown(String protocol) {
        for (String network : List.of("{}", "{latency: 40ms, loss: 0.02}", "{latency: 300ms}")) {
            for (double factor : List.of(1.1, 2.0, 10.0)) {
                String slow = "slow: {node: all, at: 0s, cpuFactor: %s, diskFactor: %s}".formatted(factor, factor);
                String changes = protocol + "; duration=20s; network=" + network + "; faults=[" + slow + "]";

                assertThat(progress(changes).status()).as(changes).isEqualTo(PASSED);
            }
        }
    }

    @Tag("ci")
    @Test
    void aPhaseThatDoesNotEndIsCutAndUndecided() {
        CheckResult check = progress("options={victims: ALL, from: 7s, until: 100h}; checks.watchdog=5h");

        assertThat(check.status()).isEqualTo(UNDECIDED);
        assertThat(check.reason()).contains("the calm phase reached its limit of 4h");
    }

    @Test
    void aCrashThatTheCallerMadeCannotHealAndIsNoPass() {
        Run run = Runner.prepare(scenario("protocol=raft"), 3);
        run.simulation()
                .schedule(4_000_000_000L, host -> List.of(0, 1, 2).forEach(node -> host.crash(node, DiskFate.KEEP)));

        CheckResult check = progress(run.execute(ProgressListener.NONE));

        assertThat(check.status()).isEqualTo(UNDECIDED);
        assertThat(check.reason()).contains("cannot heal");
    }

    @ParameterizedTest
    @ValueSource(strings = {"faults=[crash: {node: 2, at: 1s}]", "network={loss: 0.02, ordering: DATAGRAM}", NO_QUORUM})
    void failuresThatAFaultOrLossExcusesMustNotOccurWithoutThem(String change) {
        assertThat(progress(REJECTS_SOME + "; " + change).status()).isEqualTo(FAILED);
    }

    @Test
    void anOverloadThatSustainsItselfFailsAndOneThatDrainsPasses() {
        String overload = QUIRKY + "costs.receiveMessage=50ms; options.quirk=";

        assertThat(progress(overload + "NONE").status()).isEqualTo(PASSED);
        assertThat(progress(overload + "RETRY_STORM"))
                .returns(FAILED, CheckResult::status)
                .matches(check -> check.reason().contains("queues of the nodes did not shrink"));
    }

    @Tag("ci")
    @Test
    void aBacklogOfHoursDrainsOnFasterMachines() {
        Run run = Runner.prepare(scenario("costs.receiveMessage=500ms; workload.openLoop.rate=4000"), 3);

        assertThat(progress(run.execute(ProgressListener.NONE)).status()).isEqualTo(PASSED);
        assertThat(run.simulation().nowNanos())
                .isLessThan(Duration.ofMinutes(10).toNanos());
    }

    @Test
    void aRateLimiterPassesOnlyIfItDeclaresItsRejections() {
        String limiter = QUIRKY + "options.quirk=RATE_LIMIT; options.declaresRejections=";

        assertThat(progress(limiter + true).status()).isEqualTo(PASSED);
        assertThat(progress(limiter + false).reason()).contains("requests failed while nothing disturbed");
    }

    @ParameterizedTest
    @CsvSource({"FORGETS, linearizability", "THROWS, node-failed"})
    void safetyChecksKeepRunning(String quirk, String check) {
        String changes = QUIRKY + "faults=[crash: {node: 0, at: 8s}]; options.quirk=";

        assertThat(Runner.run(scenario(changes + "NONE"), 3).status()).isEqualTo(PASSED);
        assertThat(Runner.run(scenario(changes + quirk), 3).violations())
                .singleElement()
                .satisfies(violation -> {
                    assertThat(violation.invariant()).isEqualTo(check);
                    assertThat(violation.detail()).contains("in the calm phase after the end of the run at 10s");
                });
    }

    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"NONE, PASSED", "THROWS, FAILED"})
    void realThreadsHaveThePhaseToo(String quirk, CheckStatus status) {
        Scenario scenario = scenario(
                QUIRKY + "duration=4s; disk.fsync=0s; faults=[crash: {node: 0, at: 2500ms}]; options.quirk=" + quirk);

        RealResult result = RealRun.withoutLeakCheck(scenario, 1, Machinery.inMemory(Threads.pool(2)), Duration.ZERO)
                .execute(ProgressListener.NONE);

        assertThat(result.asRunResult().status()).as("%s", result.checks()).isEqualTo(status);
        assertThat(result.asRunResult().virtualSeconds()).isEqualTo(4);
        assertThat(result.operations().succeeded())
                .isLessThan(result.operations().invoked());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"protocol=raft", "protocol=raft; faults=[crash: {node: leader, at: 4s}]; network.loss=0.02"})
    void aRunThatServesItsRequestsHasNoCalmPhase(String changes) {
        Run run = Runner.prepare(scenario(changes), 3);

        RunResult result = run.execute(ProgressListener.NONE);

        assertThat(progress(result).reason()).isEmpty();
        assertThat(run.dispatchedEvents()).isEqualTo(result.events());
    }
}
