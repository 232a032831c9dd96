package dev.lockstep.scenario;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.lockstep.data.LockstepMapper;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultIntensity;
import dev.lockstep.fault.Faults;
import dev.lockstep.host.DiskFate;
import dev.lockstep.network.Bandwidth;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Networks;
import dev.lockstep.workload.Arrivals;
import dev.lockstep.workload.OperationMix;
import dev.lockstep.workload.Workload;
import dev.lockstep.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class FactoriesTest {

    private static final Duration TWO = ofSeconds(2);
    private static final Faults AT = Faults.at(ofSeconds(5));
    private static final Faults.OnNode NODE = AT.node(1);

    static Stream<Arguments> faults() {
        return Stream.of(
                arguments(NODE.crash(), "crash: {node: 1, at: 5s}"),
                arguments(
                        AT.leader().crash().lasting(TWO).withDisk(DiskFate.TORN_TAIL),
                        "crash: {node: leader, at: 5s, restartAfter: 2s, disk: TORN_TAIL}"),
                arguments(AT.follower().restart(), "restart: {node: follower, at: 5s}"),
                arguments(Faults.atStart().node("any").pause(TWO), "pause: {node: any, at: 0s, lasts: 2s}"),
                arguments(NODE.reboot(TWO), "reboot: {node: 1, at: 5s, takes: 2s}"),
                arguments(NODE.stall(TWO), "stall: {node: 1, at: 5s, lasts: 2s}"),
                arguments(
                        NODE.stall(TWO).withSendsBlock(true), "stall: {node: 1, at: 5s, lasts: 2s, sendsBlock: true}"),
                arguments(NODE.memoryPressure(TWO), "memoryPressure: {node: 1, at: 5s, lasts: 2s}"),
                arguments(
                        NODE.memoryPressure(TWO).withCollection(ofMillis(7)).withInterval(ofMillis(90)),
                        "memoryPressure: {node: 1, at: 5s, lasts: 2s, collection: 7ms, between: 90ms}"),
                arguments(NODE.slowCpu(3, TWO), "slow: {node: 1, at: 5s, lasts: 2s, cpuFactor: 3}"),
                arguments(NODE.slowDisk(4, TWO), "slow: {node: 1, at: 5s, lasts: 2s, cpuFactor: 1, diskFactor: 4}"),
                arguments(
                        NODE.slowCpu(3, TWO).withDiskFactor(4),
                        "slow: {node: 1, at: 5s, lasts: 2s, cpuFactor: 3, diskFactor: 4}"),
                arguments(NODE.diskErrors(), "diskErrors: {node: 1, at: 5s}"),
                arguments(NODE.diskErrors().lasting(TWO), "diskErrors: {node: 1, at: 5s, lasts: 2s}"),
                arguments(NODE.diskHang().lasting(TWO), "diskHang: {node: 1, at: 5s, lasts: 2s}"),
                arguments(NODE.diskFull(), "diskFull: {node: 1, at: 5s}"),
                arguments(NODE.diskFull().lasting(TWO), "diskFull: {node: 1, at: 5s, lasts: 2s}"),
                arguments(NODE.clockStep(ofSeconds(-1)), "clock: {node: 1, at: 5s, step: -1s}"),
                arguments(
                        NODE.clockDrift(200).lasting(TWO),
                        "clock: {node: 1, at: 5s, lasts: 2s, driftPartsPerMillion: 200}"),
                arguments(NODE.byzantine("silent"), "byzantine: {node: 1, at: 5s, behaviour: silent}"),
                arguments(
                        NODE.byzantine("silent").withShare(0.5).against(2, 3).lasting(TWO),
                        "byzantine: {node: 1, at: 5s, lasts: 2s, behaviour: silent, share: 0.5, victims: [2, 3]}"),
                arguments(
                        NODE.byzantine("silent").against("leader"),
                        "byzantine: {node: 1, at: 5s, behaviour: silent, victims: [leader]}"),
                arguments(NODE.isolate().lasting(TWO), "isolate: {node: 1, at: 5s, lasts: 2s}"),
                arguments(NODE.dropOutgoing(), "oneWay: {at: 5s, from: [1]}"),
                arguments(NODE.dropIncoming().lasting(TWO), "oneWay: {at: 5s, lasts: 2s, to: [1]}"),
                arguments(AT.nodes(0, 1).dropTo(2), "oneWay: {at: 5s, from: [0, 1], to: [2]}"),
                arguments(AT.nodes("follower").dropTo("leader"), "oneWay: {at: 5s, from: [follower], to: [leader]}"),
                arguments(
                        AT.nodes(0, 1).partitionFrom(2).withGroup(3, 4).lasting(TWO),
                        "partition: {at: 5s, lasts: 2s, groups: [[0, 1], [2], [3, 4]]}"),
                arguments(
                        AT.nodes("leader").partitionFrom("follower", "4"),
                        "partition: {at: 5s, groups: [[leader], [follower, 4]]}"),
                arguments(
                        AT.loss(0.1).onlyFrom(0).onlyTo(1, 2).lasting(TWO),
                        "degrade: {at: 5s, lasts: 2s, from: [0], to: [1, 2], loss: 0.1}"),
                arguments(
                        AT.delay(TWO).onlyFrom("leader").onlyTo("follower"),
                        "degrade: {at: 5s, from: [leader], to: [follower], delay: 2s}"),
                arguments(AT.duplication(0.2), "degrade: {at: 5s, duplicate: 0.2}"),
                arguments(AT.reordering(0.3), "degrade: {at: 5s, reorder: 0.3}"),
                arguments(AT.corruption(0.4), "degrade: {at: 5s, corrupt: 0.4}"),
                arguments(
                        AT.delay(TWO)
                                .withCorruption(0.4)
                                .withReordering(0.3)
                                .withDuplication(0.2)
                                .withLoss(0.1),
                        "degrade: {at: 5s, delay: 2s, loss: 0.1, duplicate: 0.2, reorder: 0.3, corrupt: 0.4}"),
                arguments(AT.overload(2, TWO), "overload: {at: 5s, lasts: 2s, count: 2}"),
                arguments(
                        AT.nodes(0, 1).overload(TWO).withCpuFactor(3).withDiskFactor(4),
                        "overload: {at: 5s, lasts: 2s, nodes: [0, 1], cpuFactor: 3, diskFactor: 4}"),
                arguments(AT.heal(), "heal: {at: 5s}"));
    }

    static Stream<Arguments> workloads() {
        return Stream.of(
                arguments(Workloads.openLoop(50), "openLoop: {rate: 50}"),
                arguments(
                        Workloads.openLoop(50)
                                .startingAt(TWO)
                                .until(ofSeconds(9))
                                .withArrivals(Arrivals.CONSTANT),
                        "openLoop: {rate: 50, start: 2s, stop: 9s, arrivals: CONSTANT}"),
                arguments(Workloads.ramp(10, 20, TWO), "openLoop: {rate: {ramp: {from: 10, to: 20, over: 2s}}}"),
                arguments(
                        Workloads.stairs(10, 20, 3, TWO),
                        "openLoop: {rate: {stairs: {from: 10, step: 20, steps: 3, every: 2s}}}"),
                arguments(
                        Workloads.spike(10, 20, ofSeconds(9), TWO),
                        "openLoop: {rate: {spike: {base: 10, peak: 20, at: 9s, lasts: 2s}}}"),
                arguments(
                        Workloads.bursts(10, 20, ofSeconds(9), TWO),
                        "openLoop: {rate: {burst: {base: 10, peak: 20, every: 9s, lasts: 2s}}}"),
                arguments(Workloads.closedLoop(4), "closedLoop: {outstanding: 4}"),
                arguments(
                        Workloads.closedLoop(4)
                                .joiningOver(ofSeconds(3))
                                .withThinkTime(ofMillis(7))
                                .startingAt(TWO)
                                .until(ofSeconds(9))
                                .withOperations(Workloads.ycsb('b')),
                        "closedLoop: {outstanding: 4, joinOver: 3s, thinkTime: 7ms, start: 2s, stop: 9s, operations: YCSB_B}"),
                arguments(
                        Workloads.trace("at_s\n1\n")
                                .startingAt(TWO)
                                .until(ofSeconds(9))
                                .withOperations(Workloads.ycsb('C')),
                        "trace: {csv: \"at_s\\n1\\n\", start: 2s, stop: 9s, operations: YCSB_C}"),
                arguments(
                        Workloads.phases(
                                Workloads.openLoop(50).until(TWO),
                                Workloads.closedLoop(1).startingAt(TWO)),
                        "phases: [{openLoop: {rate: 50, stop: 2s}}, {closedLoop: {start: 2s}}]"),
                arguments(
                        Workloads.openLoop(50)
                                .withOperations(Workloads.uniformKeys(7).writesOnly()),
                        "openLoop: {rate: 50, operations: {keys: {count: 7, skew: 0}, readShare: 0}}"),
                arguments(
                        Workloads.openLoop(50)
                                .withOperations(Workloads.zipfianKeys(7, 0.8)
                                        .withReadShare(0.9)
                                        .withValueBytes(1024)),
                        "openLoop: {rate: 50, operations: {keys: {count: 7, choice: ZIPFIAN, skew: 0.8}, readShare: 0.9, valueSize: 1KiB}}"),
                arguments(
                        Workloads.openLoop(50)
                                .withOperations(OperationMix.defaults()
                                        .withPuts(2)
                                        .withAppends(3)
                                        .withCompareAndSets(4)
                                        .withDeletes(5)
                                        .withInserts(6)),
                        "openLoop: {rate: 50, operations: {writes: {put: 2, append: 3, compareAndSet: 4, delete: 5, insert: 6}}}"));
    }

    static Stream<Arguments> networks() {
        return Stream.of(
                arguments(Networks.lan(), ""),
                arguments(Networks.mesh(TWO), "topology: {mesh: {delay: 2s}}"),
                arguments(Networks.mesh(ofMillis(7), TWO), "topology: {mesh: {delay: {uniform: {min: 7ms, max: 2s}}}}"),
                arguments(
                        Networks.regions("us-east-1", "eu-west-1"),
                        "topology: {regions: {names: [us-east-1, eu-west-1]}}"),
                arguments(Networks.lan().withDatagrams().withLoss(0.1), "ordering: DATAGRAM, loss: 0.1"),
                arguments(
                        Networks.lan().withBandwidth(Bandwidth.ofMegabits(2.5).withQueueBytes(4096)),
                        "bandwidth: {rate: 2500kbps, queue: 4KiB}"));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aFaultEqualsItsYamlForm(Fault fault, String yaml) {
        assertThat(fault).isEqualTo(LockstepMapper.yaml().read(yaml, Fault.class));
    }

    @ParameterizedTest
    @MethodSource("workloads")
    void aWorkloadEqualsItsYamlForm(Workload workload, String yaml) {
        assertThat(workload).isEqualTo(scenario("workload", yaml).workload());
    }

    @ParameterizedTest
    @MethodSource("networks")
    void aNetworkEqualsItsYamlForm(NetworkConfig network, String yaml) {
        assertThat(network).isEqualTo(scenario("network", yaml).network());
    }

    @Test
    void measuredRegionsEqualTheirYamlForm(@TempDir Path directory) throws IOException {
        String file = Files.writeString(directory.resolve("rtt.csv"), "from,to,rtt_ms\na,a,1\nb,b,1\na,b,30\n")
                .toString();

        assertThat(Networks.measuredRegions(file, "a", "b"))
                .isEqualTo(scenario("network", "topology: {regions: {names: [a, b], csv: '" + file + "'}}")
                        .network());
    }

    @Test
    void randomFaultsEqualTheirYamlForm() {
        FaultIntensity faults = Faults.random()
                .between(ofSeconds(40), ofSeconds(50))
                .withMeanDuration(ofSeconds(3))
                .withCrashes(5)
                .withOutages(6)
                .withPauses(7)
                .withSlows(8)
                .withClocks(9)
                .withPartitions(10)
                .withDegradations(11)
                .withByzantineFaults(12)
                .withByzantineClientFaults(13)
                .withMaxDown(1)
                .withDisks(DiskFate.KEEP)
                .withMaxClockStep(ofSeconds(4))
                .withMaxDrift(14)
                .withMaxSlowFactor(15)
                .withMaxLoss(0.1)
                .withMaxDelay(ofMillis(16))
                .withRoleShare(0.2);

        assertThat(Faults.random()).isEqualTo(scenario("randomFaults", "").randomFaults());
        assertThat(faults).isEqualTo(scenario("randomFaults", """
                from: 40s, healAt: 50s, lasts: {exponential: {mean: 3s}}, crashes: 5, outages: 6, pauses: 7, slows: 8,
                clocks: 9, partitions: 10, degradations: 11, byzantine: {replicas: 0, faults: 12, clientFaults: 13},
                maxDown: 1, disks: [KEEP], maxClockStep: 4s, maxDriftPartsPerMillion: 14, maxSlowFactor: 15,
                maxLoss: 0.1, maxDelay: 16ms, roleShare: 0.2""").randomFaults());
    }

    @Test
    void aBadValueIsRejectedByName() {
        assertRejected(() -> AT.loss(1.5), "loss=1.5");
        assertRejected(() -> AT.loss(0.1).onlyTo(new int[0]), "nodes=[]");
        assertRejected(() -> Faults.at(ofSeconds(-1)).heal(), "at=-1s");
        assertRejected(() -> Faults.random().withCrashes(-1), "crashes=-1");
        assertRejected(() -> Faults.random().between(ofSeconds(5), TWO), "healAt=2s");
        assertRejected(() -> Workloads.openLoop(-1), "perSecond=-1");
        assertRejected(() -> Workloads.closedLoop(0), "outstanding=0");
        assertRejected(() -> Workloads.uniformKeys(0), "count=0");
        assertRejected(() -> Workloads.ycsb('G'), "letter=G");
        assertRejected(
                () -> Scenario.builder("raft")
                        .network(Networks.regions("us-east-9", "eu-west-1"))
                        .build(),
                "us-east-9");
        assertRejected(() -> Networks.mesh(TWO, ofMillis(7)), "max=7ms");
    }

    private static Scenario scenario(String field, String yaml) {
        return Scenario.fromYaml("{protocol: pbft, nodes: 4, " + field + ": {" + yaml + "}}");
    }

    private static void assertRejected(ThrowingCallable call, String message) {
        assertThatIllegalArgumentException().isThrownBy(call).withMessageContaining(message);
    }
}
