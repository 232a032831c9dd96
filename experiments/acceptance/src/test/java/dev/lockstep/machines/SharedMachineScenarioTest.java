package dev.lockstep.machines;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.network.Topology;
import dev.lockstep.protocol.Cluster;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.SharedProcess;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedMachineScenarioTest {

    /** Every machine has a replica of every group. */
    private static final String CROWDED = """
            name: crowded
            protocol: raft
            groups: 10
            nodes: 30
            clients: 10
            machines: {count: 3, cores: 1}
            workload: {openLoop: {start: 1s, rate: 50}}
            duration: 12s
            """;

    private static Scenario scenario(String assignments) {
        return ScenarioTree.parse(CROWDED)
                .with(List.of(assignments.split("; ")))
                .bind();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            machines.count=2 | machines.count=2 must be at least 3
            nodes=29 | nodes=29 must be a multiple of groups=10
            groups=1; nodes=3; logicalProcesses=2 | logicalProcesses=2 must not be set with machines
            overrides=[{nodes: [0], disk: {fsync: 9ms}}] | because they share that of machine 0
            network.topology={regions: {names: [us-east-1], placement: {0: us-east-1, 3: us-west-2, 4: us-west-2, 5: us-west-2}}} | because both are on machine 0
            """)
    void aContradictionIsRejectedWithItsCause(String assignments, String message) {
        assertThatThrownBy(() -> scenario(assignments).validated()).hasMessageContaining(message);
    }

    @Test
    void aProcessIsRejectedBecauseItIsOneMachine() {
        SharedProcess.ThreadCosts free = new SharedProcess.ThreadCosts(Duration.ZERO, Duration.ZERO);
        SharedProcess process =
                new SharedProcess(2, DurationDistribution.constant(Duration.ZERO), Duration.ZERO, free, free, null);

        assertThatThrownBy(() ->
                        scenario("duration=5s").toBuilder().process(process).build())
                .hasMessageContaining("process must not be set with machines");
    }

    @Test
    void placingAReplicaPlacesItsMachine() {
        Scenario scenario = scenario("machines.count=5;"
                + " network.topology={regions: {names: [us-east-1, us-east-2], placement: {1: us-west-2}}}");
        Topology.Regions regions = (Topology.Regions) scenario.network().topology();
        Cluster cluster = scenario.cluster();
        List<String> ofMachines = List.of("us-east-1", "us-west-2", "us-east-1", "us-east-2", "us-east-1");

        for (int replica = 0; replica < cluster.replicas(); replica++) {
            String region = ofMachines.get(cluster.machineOf(replica));
            assertThat(regions.regionOf(replica, cluster)).isEqualTo(region);
            // places are numbered in the order of their first replicas, as the delays between regions are
            assertThat(regions.places(cluster).of(replica))
                    .isEqualTo(ofMachines.stream().distinct().toList().indexOf(region));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CPU | costs.receiveMessage=30ms
            disk | disk.writeByteNanos=600000; options.electionTimeoutMin=1s
            NIC | network.bandwidth={rate: 40kbps}
            """)
    @Tag("ci")
    void aBoundThatIsMissedOnASaturatedMachineIsUndecided(String resource, String load) {
        for (String check : List.of("recovery=2s", "liveness={from: 2s, within: 2s}")) {
            RunResult result = Runner.run(scenario(load + "; checks." + check), 1);

            assertPassedExcept(result, "linearizability", "progress", "recovery", "liveness");
            assertThat(result.undecided().toString()).as(check).contains("the " + resource + " of machine");
        }
        // for progress, saturation is a disturbance, and the calm phase decides
        // unless the heartbeats alone overload the CPU, so that nothing is ever served
        String[] open = resource.equals("CPU")
                ? new String[] {"linearizability", "progress"}
                : new String[] {"linearizability"};
        assertPassedExcept(Runner.run(scenario(load + "; checks.watchdog=2s"), 1), open);
    }

    /** The first bound ends soon after the elections, when the disks have queued only a few writes. */
    @Tag("ci")
    @Test
    void aQueueOfFewSlowWritesIsSaturation() {
        for (long seed = 1; seed <= 12; seed++) {
            RunResult result = Runner.run(
                    scenario(
                            "disk.writeByteNanos=600000; options.electionTimeoutMin=1s; checks.recovery=2s; duration=6s"),
                    seed);

            assertPassedExcept(result, "linearizability", "progress", "recovery", "liveness");
        }
    }

    @Test
    void aGroupAloneOnTheSameMachinesMeetsItsBound() {
        for (String load : List.of("costs.receiveMessage=30ms", "disk.writeByteNanos=400000")) {
            RunResult result = Runner.run(
                    scenario(load + "; groups=1; nodes=3; clients=1; workload.openLoop.rate=2; checks.watchdog=2s"), 1);

            assertPassed(result);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"SILENT", "SILENT_TO_WRITES", "WRONG_READS"})
    void aBrokenProtocolFailsOnSharedMachines(String defect) {
        RunResult result = Runner.run(
                scenario("protocol=canary; options.defect=" + defect + "; duration=30s;"
                        + " workload.openLoop.operations.keys.count=20"),
                1);

        assertThat(result.violations()).isNotEmpty();
    }

    @Test
    void aBoundThatIsMissedOnBusyMachinesWithShortQueuesFails() {
        // the disks are always busy, but a sync waits for at most two fsyncs
        RunResult result = Runner.run(
                scenario(
                        "disk.fsync=20ms; workload.openLoop.rate=500; checks.recovery=10ms; workload.openLoop.start=3s"),
                1);

        assertThat(result.violations()).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"protocol=raft", "protocol=pbft; nodes=40; machines.count=5", "protocol=canary-register"})
    @Tag("ci")
    void aCorrectProtocolPassesOnSharedMachines(String protocol) {
        RunResult result = Runner.run(scenario(protocol + "; duration=5s; network.bandwidth={}"), 1);

        assertPassed(result);
        assertThat(result.undecided()).isEmpty();
        assertThat(result.operations().succeeded()).isGreaterThan(150);
    }

    /** The class histogram counts the whole JVM, so a first run loads the classes and fills the static caches. */
    @Test
    @Tag("ci")
    void anIdleReplicaTakesAtMostTenKilobytes() {
        MachineBenchmark.measure(MachineBenchmark.scenario(1, "duration=1s").bind());

        MachineBenchmark.Cost cost = MachineBenchmark.measure(
                MachineBenchmark.scenario(1_000, "duration=2s").bind());

        assertThat(cost.bytesPerReplica()).isBetween(1_000.0, 10_000.0);
    }
}
