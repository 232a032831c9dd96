package dev.lockstep.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.measure.ClusterOverTime;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.realtime.Threads;
import dev.lockstep.scenario.MachineUse;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RealRun;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MachineMetricsTest {

    private static final String IDLE = """
            protocol: raft
            nodes: 12
            groups: 4
            clients: 0
            duration: 5s
            """;

    private static final String ONE_HOT_GROUP = """
            protocol: raft
            nodes: 12
            groups: 4
            clients: 4
            machines: {count: 3, cores: 2}
            duration: 5s
            workload: {openLoop: {rate: 50, operations: {keys: {count: 1}}}}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"", "machines: {count: 3}"})
    void idleGroupsWithALeaderAreAvailable(String machines) {
        RunResult result = run(IDLE + machines);

        assertThat(value(result, "unavailableGroupsMax")).isZero();
        assertThat(value(result, "unavailableGroupSeconds")).isZero();
    }

    /** Nodes 3 to 5 are the second group. A fault of 10 ms causes no election. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{crash: {node: 3, at: 4s}}, {crash: {node: 4, at: 4s}} | 1",
                "{pause: {node: 3, at: 4s, lasts: 1m}}, {pause: {node: 4, at: 4s, lasts: 1m}} | 1",
                "{partition: {groups: [[3], [4], [5]], at: 4s}} | 1",
                "{diskHang: {node: [3, 4], at: 4s}} | 1",
                "{slow: {node: [3, 4], at: 4s, diskFactor: 2}}, {slow: {node: [3, 4], at: 4s, lasts: 10ms, diskFactor: 100000}} | 0.01",
                "{oneWay: {from: [3, 4], to: [3, 4, 5], at: 4s}} | 1",
                "{partition: {groups: [[3], [4], [5]], at: 4s, lasts: 10ms}} | 0.01"
            })
    void anIdleGroupIsUnavailableWhileItsLeaderReachesNoQuorum(String faults, double seconds) {
        RunResult result = run(IDLE + "faults: [" + faults + "]");

        assertThat(value(result, "unavailableGroupsMax")).isOne();
        assertThat(value(result, "unavailableGroupSeconds")).isCloseTo(seconds, within(1e-9));
        assertThat(result.clusterOverTime().unavailableGroups().indexOf(1)).isEqualTo(160);
    }

    @Test
    void aGroupWithAnIsolatedLeaderIsUnavailableUntilItElectsAnother() {
        RunResult result = run(IDLE + "faults: [{isolate: {node: leader, at: 2s}}]");

        assertThat(value(result, "unavailableGroupSeconds")).isBetween(0.05, 1.5);
        assertThat(result.clusterOverTime().unavailableGroups()).contains(1).endsWith(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash", "pause", "isolate"})
    void aFaultOnAMachineMakesTheGroupsThatItLeadsUnavailable(String fault) {
        String machines = IDLE.replace("5s", "4100ms") + "machines: {count: 3}\n";
        MachineUse leading = Collections.max(run(machines).machines(), Comparator.comparing(MachineUse::leaders));

        RunResult result =
                run(machines + "faults: [{" + fault + ": {machine: " + leading.machine() + ", at: 4s, lasts: 1s}}]");

        assertThat(value(result, "unavailableGroupsMax")).isEqualTo((double) leading.leaders());
        assertThat(value(result, "unavailableGroupSeconds")).isCloseTo(0.1 * leading.leaders(), within(1e-9));
    }

    @Test
    void aMachineUsesNoCpuWhileItIsDown() {
        List<Double> cpu = run(ONE_HOT_GROUP + "faults: [{crash: {machine: 1, at: 2s, lasts: 1s}}]")
                .clusterOverTime()
                .cpu()
                .get(1);

        assertThat(cpu.subList(20, 29)).containsOnly(0.0);
        assertThat(mean(cpu.subList(10, 20))).isPositive();
    }

    @Test
    @Tag("ci")
    void realThreadsReportLeadersButNoUtilization() {
        Scenario scenario = Scenario.fromYaml(ONE_HOT_GROUP.replace("5s", "1500ms"));

        RunResult result = new RealRun(scenario, 1, Threads.pool(1), Duration.ZERO)
                .execute(ProgressListener.NONE)
                .asRunResult();

        assertThat(MetricValues.of(result))
                .containsKeys("machineLeadersMax", "machineLoadMax", "unavailableGroupsMax")
                .doesNotContainKeys("cpuMaxShare", "cpuImbalance");
        assertThat(result.clusterOverTime().cpu()).isEmpty();
    }

    @Test
    void groupsThatNeverElectALeaderAreUnavailableThroughout() {
        RunResult result = run(IDLE.replace("5s", "10ms"));

        assertThat(value(result, "unavailableGroupsMax")).isEqualTo(4);
        assertThat(value(result, "unavailableGroupSeconds")).isCloseTo(0.04, within(1e-9));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft"})
    void oneHotGroupPutsAllLoadOnTheMachineOfItsLeader(String protocol) {
        RunResult result = run(ONE_HOT_GROUP
                .replace("raft", protocol)
                .replace("nodes: 12", "nodes: 16")
                .replace("count: 3", "count: 4"));

        assertThat(value(result, "loadImbalance")).isEqualTo(4);
        assertThat(value(result, "wholeRun.machineLoadMax")).isEqualTo(result.wholeRunOperationsPerSecond());
        assertThat(result.machines().stream().mapToInt(MachineUse::leaders).sum())
                .isEqualTo(4);
        assertThat(value(result, "leaderImbalance")).isEqualTo(value(result, "machineLeadersMax"));
    }

    @Test
    void theUtilizationOfAMachineIsThatOfItsReplicasDividedByItsCores() {
        RunResult result = run(ONE_HOT_GROUP);
        Scenario scenario = Scenario.fromYaml(ONE_HOT_GROUP);

        double max = 0;
        for (MachineUse machine : result.machines()) {
            double seconds = scenario.cluster().replicasOn(machine.machine()).stream()
                    .mapToDouble(result.nodeCpuSeconds()::get)
                    .sum();
            assertThat(machine.cpu()).isCloseTo(seconds / 5 / 2, within(1e-12));
            assertThat(mean(result.clusterOverTime().cpu().get(machine.machine())))
                    .isCloseTo(machine.cpu(), within(1e-4));
            max = Math.max(max, machine.cpu());
        }
        assertThat(value(result, "wholeRun.cpuMaxShare")).isEqualTo(max);
    }

    @Test
    void theTimeSeriesAddUpToTheTotals() {
        RunResult result = run(ONE_HOT_GROUP);
        ClusterOverTime overTime = result.clusterOverTime();

        double served = overTime.operationsPerSecond().stream()
                .mapToDouble(row -> 5 * mean(row))
                .sum();
        assertThat(served).isCloseTo((double) result.operations().succeeded(), within(0.01));
        assertThat(overTime.leaders().stream().map(row -> row.get(49).intValue()))
                .containsExactlyElementsOf(
                        result.machines().stream().map(MachineUse::leaders).toList());
    }

    @Test
    void theTimeSeriesHaveABoundedSize() {
        ClusterOverTime overTime =
                run(IDLE.replace("5s", "1001ms") + "machines: {count: 1000}").clusterOverTime();

        assertThat(overTime.machinesPerRow()).isEqualTo(8);
        assertThat(overTime.cpu()).hasSize(125).allMatch(row -> row.size() == 50);
        assertThat(overTime.unavailableGroups()).hasSize(200);
    }

    @Test
    void aProtocolWithoutALeaderHasOnlyUtilization() {
        RunResult result = run("{protocol: swim, nodes: 4, clients: 0, machines: {count: 4}, duration: 2s}");

        assertThat(MetricValues.of(result))
                .containsKeys("cpuMaxShare", "cpuImbalance")
                .doesNotContainKeys("leaderImbalance", "machineLeadersMax", "loadImbalance", "unavailableGroupsMax");
    }

    @Test
    void aRunWithoutGroupsAndMachinesHasNoneOfTheseMetrics() {
        RunResult result = run("{protocol: raft, nodes: 3, clients: 0, duration: 1s}");

        assertThat(MetricValues.of(result)).doesNotContainKeys("cpuImbalance", "unavailableGroupsMax");
        assertThat(LockstepMapper.json().write(result)).doesNotContain("machines", "clusterOverTime");
    }

    @Test
    void theMetricsAreRegisteredAndSurviveJson() {
        RunResult result = run(ONE_HOT_GROUP);
        Map<String, Number> values = MetricValues.of(result);

        assertThat(values.keySet().stream().filter(name -> name.matches("[a-z]*Imbalance|machine.*|unavailable.*")))
                .hasSize(7)
                .allMatch(name -> MetricRegistry.common().find(name).isPresent());
        RunResult read = LockstepMapper.json().read(LockstepMapper.json().write(result), RunResult.class);
        assertThat(read.machines()).isEqualTo(result.machines());
        assertThat(read.clusterOverTime()).isEqualTo(result.clusterOverTime());
    }

    private static RunResult run(String yaml) {
        return Runner.run(Scenario.fromYaml(yaml), 1);
    }

    private static double value(RunResult result, String metric) {
        return MetricValues.of(result).get(metric).doubleValue();
    }

    private static double mean(List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).average().orElseThrow();
    }
}
