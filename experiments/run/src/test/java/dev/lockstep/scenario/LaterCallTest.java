package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Networks;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LaterCallTest {
    private static final NetworkConfig MESH = Networks.mesh(Duration.ofMillis(2));
    private static final Checks RECOVERY = Checks.defaults().withRecovery(Duration.ofSeconds(2));

    private static ScenarioBuilder raft() {
        return Scenario.builder("raft");
    }

    private static JsonNode field(Scenario scenario, String pointer) {
        return ScenarioTree.of(scenario).toJson().at(pointer);
    }

    private static ScenarioBuilder call(ScenarioBuilder builder, String name) {
        RaftOptions options = (RaftOptions) raft().build().options();
        return switch (name) {
            case "lan" -> builder.network(Networks.lan());
            case "mesh" -> builder.network(MESH);
            case "mesh of 250us" -> builder.network(Networks.mesh(Duration.ofNanos(250_000)));
            case "loss 0" -> builder.network(MESH.withLoss(0).withCorruption(0.01));
            case "loss 1%" -> builder.network(MESH.withLoss(0.01));
            case "no bandwidth" -> builder.network(MESH.withBandwidth(null));
            case "regions" -> builder.network(Networks.regions("us-east-1", "eu-west-1"));
            case "lan, mesh" -> builder.network(Networks.lan()).network(MESH);
            case "default checks" -> builder.checks(Checks.defaults());
            case "recovery" -> builder.checks(RECOVERY);
            case "no leaks" -> builder.checks(RECOVERY.withLeaks(false));
            case "no linearizability" -> builder.checks(RECOVERY.withoutLinearizability());
            case "default disk" -> builder.disk(Disk.defaults());
            case "default options" -> builder.options(options);
            case "pipeline" -> builder.options(options.withPipelineEntries(8));
            case "open 200" -> builder.workload(Workloads.openLoop(200));
            case "open 1000" -> builder.workload(Workloads.openLoop(1_000));
            case "closed" -> builder.workload(ClosedLoop.defaults());
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Revision 9 keeps nothing. An empty column is a pair that its release rejected. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # path                                 | value     | later call         | in 8  | now
            network.loss                           | 0.05      | mesh               | true  | true
            network.loss                           | 0.05      | mesh of 250us      | true  | true
            network.loss                           | 0.05      | regions            | true  | true
            network.loss                           | 0.05      | lan                | true  | false
            network.loss                           | 0.05      | lan, mesh          | true  | false
            network.loss                           | 0.05      | loss 0             | true  | false
            network.loss                           | 0.05      | loss 1%            | false | false
            network                                | {loss: 0.05} | mesh            | false | false
            network.ordering                       | DATAGRAM  | loss 0             | true  | true
            network.bandwidth.rate                 | 100Mbps   | mesh               | true  | true
            network.bandwidth.rate                 | 100Mbps   | no bandwidth       | true  | false
            network.topology.mesh.clientDelay      | 9ms       | mesh               | true  | true
            network.topology.mesh.clientDelay      | 9ms       | regions            |       | false
            network.topology.mesh.delay            | 9ms       | mesh               | false | false
            network.topology.mesh.delay            | 9ms       | mesh of 250us      | true  | false
            network.roundTrip                      | 9ms       | mesh of 250us      |       | false
            network.topology.regions.names         | [us-east-1] | mesh             |       | false
            network.topology.regions.names         | [us-east-1] | mesh of 250us    |       | false
            checks.linearizability                 | true      | recovery           | true  | true
            checks.linearizability                 | true      | default checks     | true  | false
            checks.linearizability                 | true      | no linearizability | false | false
            checks.leaks                           | true      | no leaks           | true  | false
            disk.fsync                             | 9ms       | default disk       | true  | false
            options.heartbeatInterval              | 20ms      | pipeline           | true  | true
            options.heartbeatInterval              | 20ms      | default options    | true  | false
            options.replication.pipelineEntries    | 4         | pipeline           | false | false
            workload.openLoop.rate                 | 100       | open 1000          | true  | false
            workload.openLoop.rate                 | 100       | open 200           | false | false
            workload.openLoop.operations.readShare | 0.9       | open 200           | true  | true
            workload.openLoop.operations.readShare | 0.9       | open 1000          | true  | true
            workload.openLoop.stop                 | 9s        | closed             |       | false
            workload.closedLoop.joinOver           | 1s        | closed             | true  | true
            workload.closedLoop.outstanding        | 4         | open 1000          |       | false
            """)
    void eachRevisionHasItsRuleAndANoteSaysWhichCallApplied(
            String path, String value, String later, Boolean isKeptIn8, boolean isKept) {
        assertOutcome(path, value, later, 10, isKept);
        assertOutcome(path, value, later, 9, false);
        if (isKeptIn8 != null) {
            assertOutcome(path, value, later, 8, isKeptIn8);
        }
    }

    private static void assertOutcome(String path, String value, String later, int revision, boolean isKept) {
        Scenario scenario =
                call(raft().set(path, value), later).runtimeRevision(revision).build();
        ScenarioBuilder alone = call(raft(), later).runtimeRevision(revision);

        assertThat(scenario).as("revision %d", revision).isEqualTo((isKept ? alone.set(path, value) : alone).build());
        assertThat(scenario.notes())
                .filteredOn(note -> note.contains("the later"))
                .singleElement()
                .asString()
                .startsWith(path + (isKept ? " still applies" : " has no effect"));
    }

    @Test
    void aNoteEndsWhenItsFieldIsChangedByAnyRoute() {
        Scenario kept = raft().loss(0.05).network(MESH).build();
        Scenario dropped = raft().loss(0.05).network(Networks.lan()).build();

        assertThat(List.of(
                        kept.toBuilder().loss(0.1).build(),
                        kept.toBuilder().loss(0.05).build(),
                        kept.toBuilder().network(MESH).build(),
                        dropped.toBuilder().network(MESH).build(),
                        ScenarioTree.of(dropped)
                                .with(List.of("network.loss=0.05"))
                                .bind()))
                .flatExtracting(Scenario::notes)
                .noneMatch(note -> note.contains("the later"));
        assertThat(dropped.toBuilder().nodes(3).set("clients", 3).build().notes())
                .anyMatch(note -> note.startsWith("network.loss has no effect"));
    }

    @Test
    void aNewProtocolGetsItsOwnReadShareUnlessOneIsSet() {
        String yaml = "{protocol: rumor, workload: {openLoop: {rate: 100}}}";
        String share = "/workload/openLoop/operations/readShare";
        Scenario rumor = Scenario.fromYaml(yaml);

        assertThat(rumor.toBuilder().set("protocol", "raft").build())
                .isEqualTo(Scenario.fromYaml(yaml.replace("rumor", "raft")));
        Scenario withoutReads = rumor.toBuilder().readShare(0).build();
        assertThat(field(withoutReads.toBuilder().set("protocol", "raft").build(), share)
                        .asDouble(-1))
                .isZero();
    }

    @Test
    void optionsThatAFileWritesOutOverrideALaterPresetAsInTheFile() {
        Scenario plain = raft().build();
        String written = ScenarioTree.of(plain).toJson().toString();

        assertThat(Scenario.fromYaml(written).toBuilder()
                        .set("preset", "etcd")
                        .build()
                        .options())
                .isEqualTo(ScenarioTree.parse(written)
                        .with(List.of("preset=etcd"))
                        .bind()
                        .options());
        assertThat(plain.toBuilder().set("preset", "etcd").build().options())
                .isEqualTo(Scenario.fromYaml("{preset: etcd}").options());
    }
}
