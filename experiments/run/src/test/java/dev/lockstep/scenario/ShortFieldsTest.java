package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Collections2;
import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.network.Networks;
import dev.lockstep.network.Topology;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFieldsTest {
    private static final List<String> BASES = List.of(
            "protocol: raft",
            "protocol: pbft, nodes: 13",
            "protocol: gossip",
            "preset: etcd",
            "preset: memberlist-lan",
            "protocol: raft, network: {topology: {mesh: {delay: 3ms, clientDelay: 1ms}}}, workload: {openLoop: {rate: 9, operations: YCSB_A}}");

    /** Applies assignments to a file, to a loaded scenario, and to its builder. */
    private static List<Supplier<Scenario>> routes(String fields, List<String> assignments) {
        String file = "{" + fields + "}";
        return List.of(
                () -> ScenarioTree.parse(file).with(assignments).bind(),
                () -> ScenarioTree.asWritten(Scenario.fromYaml(file))
                        .with(assignments)
                        .bind(),
                () -> {
                    ScenarioBuilder builder = Scenario.fromYaml(file).toBuilder();
                    assignments.stream().map(text -> text.split("=", 2)).forEach(one -> builder.set(one[0], one[1]));
                    return builder.build();
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            network.latency=10ms | network.topology.mesh.delay=10ms
            network.latency={uniform: {min: 1ms, max: 2ms}} | network.topology.mesh.delay={uniform: {min: 1ms, max: 2ms}}
            network.roundTrip=15ms | network.topology.mesh.delay=7500us
            network={latency: 2ms, loss: 1%} | network={topology: {mesh: {delay: 2ms}}, loss: 0.01}
            workload.rate=50 | workload.openLoop.rate=50
            workload.valueSize=1KiB | workload.openLoop.operations.valueSize=1KiB
            workload.readShare=0 | workload.openLoop.operations.readShare=0
            workload={rate: 5, readShare: 0} | workload={openLoop: {rate: 5, operations: {readShare: 0}}}
            """)
    void aShortFieldEqualsItsFullPathByEveryRoute(String brief, String full) {
        for (String base : BASES) {
            for (int i = 0; i < 3; i++) {
                assertThat(routes(base, List.of(brief)).get(i).get().toYaml())
                        .isEqualTo(routes(base, List.of(full)).get(i).get().toYaml());
            }
        }
    }

    @Test
    void aFileAndTheTypedMethodsGiveTheSameScenario() {
        Scenario full = Scenario.fromYaml("{protocol: raft, network: {topology: {mesh: {delay: 10ms}}, loss: 0.01},"
                + " workload: {openLoop: {rate: 500, operations: {valueSize: 1KiB, readShare: 0.9}}}}");

        assertThat(Scenario.fromYaml("{protocol: raft, network: {latency: 10ms, loss: 1%},"
                        + " workload: {rate: 500, valueSize: 1KiB, readShare: 0.9}}"))
                .isEqualTo(full);
        assertThat(Scenario.builder("raft")
                        .latency(Duration.ofMillis(10))
                        .loss(0.01)
                        .rate(500)
                        .valueSize(1024)
                        .readShare(0.9)
                        .build())
                .isEqualTo(full);
        assertThat(ScenarioTree.of(full).valueOf("network.roundTrip").get(0).asString(""))
                .isEqualTo("20ms");
    }

    @Test
    void theMixFollowsAClosedLoopInAnyOrderAndStartsFromAName() {
        Scenario closed = Scenario.fromYaml(
                "{protocol: raft, workload: {closedLoop: {outstanding: 4, operations: {valueSize: 4KiB}}}}");
        String size = "workload.valueSize=4KiB";
        String loop = "workload.closedLoop.outstanding=4";
        List<Supplier<Scenario>> all =
                new ArrayList<>(routes("protocol: raft, workload: {valueSize: 4KiB}", List.of(loop)));
        Collections2.permutations(List.of(size, loop)).forEach(order -> all.addAll(routes("protocol: raft", order)));
        all.addAll(routes("protocol: raft, workload: {closedLoop: {outstanding: 4}, valueSize: 4KiB}", List.of()));

        assertThat(all).allSatisfy(route -> assertThat(route.get()).isEqualTo(closed));
        assertThat(Scenario.fromYaml("{protocol: raft, workload: {openLoop: {operations: YCSB_B}, valueSize: 4KiB}}"))
                .isEqualTo(routes("protocol: raft, workload: {openLoop: {operations: YCSB_B}}", List.of(size))
                        .get(0)
                        .get());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            network: {latency: 1ms, roundTrip: 2ms} | together with network.latency
            network: {latency: 1ms, topology: {mesh: {delay: 1ms}}} | together with network.topology.mesh.delay
            network: {latency: 1ms, topology: {regions: {names: [us-east-1]}}} | with regions
            network: {roundTrip: 2} | network.roundTrip=2 must
            network: {latncy: 1ms} | did you mean latency?
            network: {delay: 1ms} | did you mean network.topology.mesh.delay?
            latency: 1ms | did you mean network.latency
            workload: {rate: 5, closedLoop: {}} | workload.closedLoop.outstanding
            workload: {rate: 5, trace: {csv: a.csv}} | workload.trace.speed
            workload: {rate: 5, keys: 9} | did you mean workload.openLoop.operations.keys
            options: {batchDelay: 1ms} | did you mean options.replication.batchDelay?
            faultModel: {except: [clocks]} | did you mean clock
            electionTimeout: 1s | options.electionTimeoutMin or options.electionTimeoutMax?
            workload: {readRatio: 0.9} | did you mean workload.readShare?
            options: {electionTimeout: 1s} | options.electionTimeoutMin or options.electionTimeoutMax?
            batchSize: 1 | options.replication.maxBatchEntries
            network: {Loss: 0.1} | did you mean loss?
            packetLoss: 0.1 | did you mean network.loss
            batchdelay: 1ms | did you mean options.replication.batchDelay?
            xyzzy: 1 | xyzzy=1 is unknown ('lockstep help raft' lists
            nodes: 3-7 | '50..200 step 50'
            workload: {rate: '50..200:50'} | '50..200 step 50'
            options: {electionTimeoutMin: 1s..2s} | '50..200 step 50'
            node: 3 | did you mean nodes
            workload: {rat: 5} | did you mean rate?
            workload: {rate: 5, openLoop: {rate: 6}} | remove one of them
            raft: {batchDelay: 1ms} | did you mean options.replication.batchDelay?
            faults: [{crash: {node: 0%, at: 1s, restartAfer: 1s}}] | restartAfter
            faults: [{crash: {node: {count: 0, of: nowhere}, at: 1s}}] | of=nowhere must be
            faults: [{crash: {node: 0 of nowhere, at: 1s}}] | of=nowhere must be
            faults: [{crash: {node: {count: 0, share: 0.5}, at: 1s}}] | must have either count or share
            faults: [{partition: {groups: [0%, [99]], at: 1s}}] | 99 must be a node id
            faults: [{trigger: {when: SYNK, inject: [{crash: {node: 0%}}]}}] | SYNK
            overrides: [{nodes: [0], fsync: 1ms}] | did you mean overrides[0].disk.fsync?
            overrides: [{nodes: [0], options: {batchDelay: 1ms}}] | did you mean overrides[0].options.replication.batchDelay?
            workload: {phases: [{rate: 5}]} | workload.phases[0].openLoop.rate
            workload: {phases: [{openLoop: {readShare: 1}}]} | did you mean workload.phases[0].openLoop.operations.readShare
            faults: [{crash: {node: 1%, at: 1s}}] | must select at least one node
            """)
    void aRefusalSaysWhatToWrite(String fields, String hint) {
        assertThatThrownBy(() -> Scenario.fromYaml("{protocol: raft, " + fields + "}"))
                .hasMessageContaining(hint);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash: {node: 0%, at: 1s}
            crash: {nodes: [], at: 1s, lasts: 1s, every: 5s}
            isolate: {nodes: {count: 0, of: 1..3}, at: 1s, lasts: 1s}
            rollingRestart: {nodes: {share: 0}, at: 1s, downtime: 1s, gap: 1s}
            partition: {groups: [{count: 0}, rest], at: 1s, lasts: 1s}
            partition: {groups: [0%, 100%], at: 1s}
            partition: {groups: [0%, leader], at: 1s}
            partition: {groups: [[], [1, 2]], at: 1s}
            partition: {groups: [0% of 0..2, 0%, rest], at: 1s}
            oneWay: {from: {count: 0}, to: [1], at: 1s}
            degrade: {to: 0%, loss: 0.5, at: 1s}
            trigger: {when: SYNC, node: follower, inject: [{crash: {node: {count: 0}}}]}
            """)
    void aFaultOnZeroNodesIsOmittedWithANote(String fault) {
        for (Supplier<Scenario> route : routes("protocol: raft, faults: [{" + fault + "}]", List.of("nodes=7"))) {
            assertThat(route.get().faults().faults()).isEmpty();
            assertThat(route.get().notes()).anyMatch(note -> note.contains("selects no node"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            crash: {node: [0, {count: 0}], at: 1s} | crash: {node: 0, at: 1s}
            partition: {groups: [[0], 0%, rest], at: 1s} | partition: {groups: [[0], rest], at: 1s}
            oneWay: {from: [0, 0%], to: [], at: 1s} | oneWay: {from: [0], at: 1s}
            trigger: {when: SYNC, inject: [{crash: {node: 0%}}, {crash: {node: self}}]} | trigger: {when: SYNC, inject: [{crash: {node: self}}]}
            """)
    void zeroNodesBesideOthersLeaveTheFaultOnTheOthers(String withZero, String without) {
        assertThat(Scenario.fromYaml("{protocol: raft, faults: [{" + withZero + "}]}"))
                .isEqualTo(Scenario.fromYaml("{protocol: raft, faults: [{" + without + "}]}"));
    }

    @Test
    void everyFaultOnAnEmptyArrayOfIdsIsOmittedWithANote() {
        Duration second = Duration.ofSeconds(1);
        Faults.OnNodes none = Faults.at(second).nodes(new int[0]);

        for (FaultPlan plan : List.of(
                none.inTurn(second, node -> node.crash()),
                none.rollingRestart(second, second),
                none.rollingRestart(second, second, second),
                FaultPlan.of(none.dropTo(1)),
                FaultPlan.of(none.isolate(Scenario.builder("raft").build().cluster())),
                FaultPlan.of(Faults.at(second).nodes(0, 1).partitionFrom(new int[0])))) {
            Scenario scenario = Scenario.builder("raft").fault(plan).build();

            assertThat(scenario.faults().faults()).isEmpty();
            assertThat(scenario.notes()).anyMatch(note -> note.contains("selects no node"));
        }
    }

    @Test
    void theDelayOfClientsLeavesTheLatencyAtItsDefault() {
        Scenario expected = Scenario.builder("raft")
                .network(Networks.lan())
                .set("network.topology.mesh.clientDelay", "9ms")
                .build();

        assertThat(expected.network().topology())
                .isEqualTo(((Topology.Mesh) Networks.lan().topology())
                        .withClientDelay(DurationDistribution.constant(Duration.ofMillis(9))));
        assertThat(routes("protocol: raft", List.of("network.topology.mesh.clientDelay=9ms")))
                .allSatisfy(route -> assertThat(route.get()).isEqualTo(expected));
    }

    @Test
    void aLaterCallKeepsWhatItLeavesAtTheDefaultAndANoteSaysWhichApplied() {
        Scenario scenario = Scenario.builder("raft")
                .loss(0.05)
                .latency(Duration.ofMillis(9))
                .rate(100)
                .set("workload.closedLoop.outstanding", 4)
                .set("network.topology.regions.names", "[us-east-1]")
                .readShare(0.9)
                .network(Networks.mesh(Duration.ofMillis(2)))
                .workload(Workloads.openLoop(1_000))
                .build();

        assertThat(scenario)
                .isEqualTo(Scenario.fromYaml(
                        "{protocol: raft, network: {latency: 2ms, loss: 5%}, workload: {rate: 1000, readShare: 0.9}}"));
        assertThat(String.join("\n", scenario.notes()))
                .contains("network.loss still applies", "workload.readShare still applies")
                .contains("network.latency has no effect", "workload.rate has no effect");
    }
}
