package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.host.DiskFate;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.host.Observer;
import dev.lockstep.node.ProtocolEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Disks that refuse writes, stalls, memory pressure and overload, in whole runs. */
class MachineFaultsTest {

    private static final String BUSY = """
            protocol: raft
            nodes: 4
            clients: 2
            workload: {openLoop: {rate: 50, start: 2s, stop: 8s, operations: {readShare: 0}}}
            checks: {linearizability: true}
            duration: 15s
            """;

    private final List<Long> millis = new ArrayList<>();
    private final List<ProtocolEvent> life = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"diskFull, KEEP", "diskErrors, LOSE_UNSYNCED"})
    void aServerEndsAtItsNextWriteAndStartsAgainWhenItsDiskWorks(String fault, DiskFate fate) {
        RunResult result = run("faults=[{" + fault + ": {node: leader, at: 4s, lasts: 2s}}]");

        assertThat(life).hasSize(3).endsWith(new NodeLifecycle.Crashed(fate), new NodeLifecycle.Started(true));
        assertThat(millis.get(1)).isBetween(4_000L, 4_200L);
        assertThat(millis.get(2)).isEqualTo(6_000L);
        assertThat(result.operations().succeeded())
                .isEqualTo(result.operations().invoked());
    }

    @Test
    void aServerThatWritesNothingDoesNotNoticeAFullDisk() {
        run("faults=[{diskFull: {node: 1, at: 10s, lasts: 2s}}]");

        assertThat(life).isEmpty();
    }

    @Test
    void aServerStaysDownUntilTheLastOfItsFaultsIsOver() {
        run("faults=[{diskFull: {node: 1, at: 4s, lasts: 1s}}, {diskErrors: {node: 1, at: 4.5s, lasts: 1s}},"
                + " {crash: {node: 1, at: 5.2s, restartAfter: 1s}}]");

        assertThat(millis).hasSize(3).endsWith(6_200L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"diskFull", "diskErrors", "stall"})
    void theWatchdogExpectsNothingWithoutAQuorum(String fault) {
        RunResult result = run(
                "checks.watchdog=3s",
                "faults=[{%s: {node: 0, at: 4s, lasts: 5s}}, {%s: {node: 1, at: 4s, lasts: 5s}}]"
                        .formatted(fault, fault));

        assertThat(result.wholeRunLatency().maxMillis()).isGreaterThan(4_500);
    }

    @Test
    void collectionsPauseANodeAgainAndAgainUntilThePressureEnds() {
        run("faults=[{memoryPressure: {node: 1, at: 4s, lasts: 1s, collection: 400ms, between: 1us}}]");

        assertThat(millis).containsExactly(4_000L, 4_400L, 4_400L, 4_800L, 4_800L, 5_000L);
        assertThat(life).endsWith(new NodeLifecycle.Resumed());
    }

    @Test
    void anOverloadThatIsDrawnRunsAsTheOneThatNamesItsNodes() {
        Scenario scenario = scenario("faults=[{overload: {count: 3, at: 4s, lasts: 1s, cpuFactor: 100}}]");
        Run run = Runner.prepare(scenario, 1);
        RunResult drawn = run.execute(ProgressListener.NONE);

        assertThat(run.resolvedFaults().faults().get(0).targets()).hasSize(3);
        assertThat(Runner.run(scenario.toBuilder().faults(run.resolvedFaults()).build(), 1)
                        .fingerprint())
                .isEqualTo(drawn.fingerprint());
    }

    @ParameterizedTest
    @ValueSource(strings = {"count: 5", "count: 0", "count: 1, nodes: [1]"})
    void anOverloadNeedsNodesThatThereAre(String nodes) {
        assertThatThrownBy(() -> scenario("faults=[{overload: {at: 4s, lasts: 1s, " + nodes + "}}]"))
                .hasMessageContaining("count=");
    }

    @Test
    void aStalledMemberOfSwimTakesHealthyOnesForDeadUnlessItWaitsForConfirmations() {
        ScenarioTree stalled = ScenarioTree.parse("""
                {protocol: swim, nodes: 10, clients: 0, duration: 11s, options: {gossip: {interval: 200ms}},
                 faults: [{stall: {node: 0, at: 0s, lasts: 11s}}]}
                """);
        Scenario plain = stalled.with(List.of("options.lifeguard.dynamicSuspicion=false"))
                .bind();

        assertThat(Runner.run(plain, 1).measures().get("falsePositives").longValue())
                .isPositive();
        assertThat(Runner.run(stalled.bind(), 1)
                        .measures()
                        .get("falsePositives")
                        .longValue())
                .isZero();
    }

    @Test
    void aLeaderThatIsStoppedHandsOverBeforeItExits() {
        RunResult result = run("faults=[{stop: {node: leader, at: 4s, lasts: 2s}}]");

        assertThat(life).containsExactly(new NodeLifecycle.Crashed(DiskFate.KEEP), new NodeLifecycle.Started(true));
        assertThat(millis.get(0)).isBetween(4_001L, 4_100L);
        assertThat(millis.get(1)).isEqualTo(6_000L);
        assertThat(result.operations().succeeded())
                .isEqualTo(result.operations().invoked());
    }

    @ParameterizedTest
    @CsvSource({"timeout: 500ms, 4500", "restartAfter: 1s, 5000"})
    void aNodeThatDoesNotGetReadyIsKilled(String limit, long killedMillis) {
        run("faults=[{pause: {node: 1, at: 3s}}, {stop: {node: 1, at: 4s, " + limit + "}}]");

        assertThat(millis.get(life.indexOf(new NodeLifecycle.Crashed(DiskFate.KEEP))))
                .isEqualTo(killedMillis);
    }

    @Test
    void aProtocolWithoutGracefulStopsExitsAtOnce() {
        run("protocol=pbft", "faults=[{rollingRestart: {nodes: [1, 2], at: 4s, downtime: 1s, gap: 2s}}]");

        assertThat(millis).containsExactly(4_000L, 5_000L, 7_000L, 8_000L);
    }

    @Test
    void aViolationAfterTooManyWipedDisksSaysSoWhicheverCheckFindsIt() {
        Scenario wiped = scenario(
                "checks.invariants=false",
                "workload.openLoop.operations={readShare: 0.5, keys: {count: 100}}",
                "faults=[{crash: {node: all, at: 4s, lasts: 100ms, disk: WIPE}}]");

        assertThat(Runner.run(wiped, 1).violations().get(0).detail())
                .contains("outside the fault model of raft: 4 replicas with lost data");
    }

    private static Scenario scenario(String... assignments) {
        return ScenarioTree.parse(BUSY).with(List.of(assignments)).bind();
    }

    private RunResult run(String... assignments) {
        Observer observer = (timeNanos, node, event) -> {
            if (event instanceof NodeLifecycle && timeNanos > 0) {
                millis.add(timeNanos / 1_000_000);
                life.add(event);
            }
        };
        RunResult result =
                Runner.prepare(scenario(assignments), 1, List.of(observer)).execute(ProgressListener.NONE);
        assertPassed(result);
        return result;
    }
}
