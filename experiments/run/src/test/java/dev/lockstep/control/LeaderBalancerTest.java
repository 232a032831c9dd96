package dev.lockstep.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("ci")
class LeaderBalancerTest {

    private static final ScenarioTree CLUSTER = ScenarioTree.parse("""
            protocol: raft
            groups: 100
            nodes: 300
            clients: 100
            machines: {count: 5}
            options: {heartbeatInterval: 300ms, electionTimeoutMin: 1s, electionTimeoutMax: 2s}
            workload: {openLoop: {rate: 20, start: 3s}}
            controllers: [{leaderBalancing: {every: 1s}}]
            duration: 30s
            """);

    private final int[] leaders = new int[5];
    private final Map<Long, int[]> leadersBySecond = new TreeMap<>();
    private final long[] lateOperations = new long[5];

    private RunResult run(String... assignments) {
        Scenario scenario = CLUSTER.with(List.of(assignments)).bind().toBuilder()
                .controller(ControllerConfig.custom(Duration.ofSeconds(1), this::count))
                .build();
        return Runner.run(scenario, 1);
    }

    private void count(Window window, Controls unused) {
        Arrays.fill(leaders, 0);
        for (int group = 0; group < window.groups(); group++) {
            long operations = window.end().toSeconds() > 20 ? window.invokedIn(group) : 0;
            window.leaderOf(group).ifPresent(leader -> {
                leaders[window.machineOf(leader)]++;
                lateOperations[window.machineOf(leader)] += operations;
            });
        }
        leadersBySecond.put(window.end().toSeconds(), leaders.clone());
    }

    private static long transfersAfter(int seconds, RunResult result) {
        return result.decisions().stream()
                .filter(decision -> decision.at().toSeconds() > seconds)
                .mapToLong(decision -> decision.leaders().size())
                .sum();
    }

    @Test
    void aMachineThatReturnsGetsItsLeadersBackAndThenNothingMoves() {
        RunResult result = run("faults=[{crash: {machine: 0, at: 8s, restartAfter: 5s}}]");

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(Arrays.stream(leaders)).allSatisfy(count -> assertThat(count).isBetween(19, 21));
        assertThat(transfersAfter(13, result)).isBetween(19L, 30L);
        assertThat(transfersAfter(22, result)).isZero();
    }

    @Test
    void withoutBalancingThatMachineStaysEmpty() {
        run("faults=[{crash: {machine: 0, at: 8s, restartAfter: 5s}}]", "controllers=[]");

        assertThat(leaders[0]).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"slow: {diskFactor: 50", "slow: {cpuFactor: 5", "slow: {diskFactor: 1e6", "diskHang: {"})
    void aSlowMachineLeadsNothingUntilItHasRecovered(String fault) {
        String separator = fault.endsWith("{") ? "" : ", ";
        RunResult result = run("faults=[{" + fault + separator + "machine: 1, at: 8s, lasts: 7s}}]");

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(leadersBySecond.get(9L)[1]).isPositive();
        assertThat(leadersBySecond.get(14L)[1]).isZero();
        assertThat(leaders[1]).isBetween(19, 21);
    }

    @ParameterizedTest
    @ValueSource(strings = {"disk: {fsync: 20ms}", "costs: {receiveMessage: 200us}"})
    void aMachineWithSlowHardwareLeadsNothing(String override) {
        run("overrides=[{machine: 1, " + override + "}]", "duration=12s");

        assertThat(leaders[1]).isZero();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[]",
                "disk.fsync={exponential: {mean: 2ms}}",
                "faults=[{slow: {machine: [0, 1, 2, 3, 4], at: 12s, lasts: 8s, diskFactor: 50, cpuFactor: 10}}]",
                "faults=[{diskHang: {machine: [0, 1, 2, 3, 4], at: 12s, lasts: 4s}}]"
            })
    void noMachineIsDrainedIfAllAreAlike(String assignment) {
        RunResult result = run(assignment);

        assertThat(result.decisions())
                .isNotEmpty()
                .noneMatch(decision -> decision.toString().contains("slow"));
    }

    @Test
    void nothingIsDrainedIfMostMachinesAreSlow() {
        run("faults=[{slow: {machine: [0, 1, 2], at: 8s, diskFactor: 5}}]", "duration=12s");
        assertThat(leaders).doesNotContain(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ", healthTimeout: 5s"})
    void aMachineLeadsNothingWhenItsTurnToRestartComes(String gate) {
        RunResult result =
                run("faults=[{rollingRestart: {machines: [2, 3], at: 8s, downtime: 1s, gap: 5s" + gate + "}}]");

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        Cluster cluster = CLUSTER.bind().cluster();
        assertThat(result.decisions())
                .filteredOn(decision -> decision.at().toSeconds() == 8)
                .flatExtracting(Decision::leaders)
                .noneMatch(replica -> cluster.machineOf(replica) == 2);
        assertThat(leadersBySecond.get(8L)[2]).isZero();
        assertThat(leadersBySecond.get(8L)[3]).isPositive();
        assertThat(leadersBySecond.get(14L)[3]).isZero();
        assertThat(Arrays.stream(leaders)).allSatisfy(count -> assertThat(count).isBetween(19, 21));
    }

    @Test
    void noTransferGoesToAWitness() {
        RunResult result = run("options.witnesses=[0]", "duration=10s");

        assertThat(result.status()).isEqualTo(CheckStatus.PASSED);
        assertThat(result.decisions())
                .flatExtracting(Decision::leaders)
                .isNotEmpty()
                .noneMatch(replica -> replica % 3 == 0);
    }

    @Test
    void anIsolatedMachineIsOnlyProbed() {
        RunResult result = run("faults=[{isolate: {machine: 0, at: 1ms, lasts: 28s}}]");

        Scenario scenario = CLUSTER.bind();
        long toIsolated = result.decisions().stream()
                .flatMap(decision -> decision.leaders().stream())
                .filter(replica -> scenario.cluster().machineOf(replica) == 0)
                .count();
        assertThat(toIsolated).isBetween(1L, 6L);
    }

    @Tag("full")
    @Test
    void balancingByLoadSpreadsHotGroupsAndComesToRest() {
        RunResult result = run(
                "controllers.0.leaderBalancing.by=LOAD",
                "workload.openLoop.rate=1000",
                "workload.openLoop.operations.keys={count: 100, choice: HOTSPOT, hotSpot: {keys: 0.1, operations: 0.9}}");

        double mean = Arrays.stream(lateOperations).average().orElseThrow();
        assertThat(Arrays.stream(lateOperations).max().orElseThrow() / mean).isLessThan(1.2);
        assertThat(transfersAfter(0, result)).isPositive();
        assertThat(transfersAfter(15, result)).isZero();
    }
}
