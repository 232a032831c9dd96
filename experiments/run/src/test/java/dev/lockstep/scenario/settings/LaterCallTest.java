package dev.lockstep.scenario.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Networks;
import dev.lockstep.raft.RaftOptions;
import dev.lockstep.scenario.Checks;
import dev.lockstep.scenario.Disk;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.workload.ClosedLoop;
import dev.lockstep.workload.Workloads;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # path                                 | value     | later call         | kept
            network.loss                           | 0.05      | mesh               | true
            network.loss                           | 0.05      | mesh of 250us      | true
            network.loss                           | 0.05      | regions            | true
            network.loss                           | 0.05      | lan                | false
            network.loss                           | 0.05      | lan, mesh          | false
            network.loss                           | 0.05      | loss 0             | false
            network.loss                           | 0.05      | loss 1%            | false
            network                                | {loss: 0.05} | mesh            | false
            network.ordering                       | DATAGRAM  | loss 0             | true
            network.bandwidth.rate                 | 100Mbps   | mesh               | true
            network.bandwidth.rate                 | 100Mbps   | no bandwidth       | false
            network.topology.mesh.clientDelay      | 9ms       | mesh               | true
            network.topology.mesh.clientDelay      | 9ms       | regions            | false
            network.topology.mesh.delay            | 9ms       | mesh               | false
            network.topology.mesh.delay            | 9ms       | mesh of 250us      | false
            network.roundTrip                      | 9ms       | mesh of 250us      | false
            network.topology.regions.names         | [us-east-1] | mesh             | false
            network.topology.regions.names         | [us-east-1] | mesh of 250us    | false
            checks.linearizability                 | true      | recovery           | true
            checks.linearizability                 | true      | default checks     | false
            checks.linearizability                 | true      | no linearizability | false
            checks.leaks                           | true      | no leaks           | false
            disk.fsync                             | 9ms       | default disk       | false
            options.heartbeatInterval              | 20ms      | pipeline           | true
            options.heartbeatInterval              | 20ms      | default options    | false
            options.replication.pipelineEntries    | 4         | pipeline           | false
            workload.openLoop.rate                 | 100       | open 1000          | false
            workload.openLoop.rate                 | 100       | open 200           | false
            workload.openLoop.operations.readShare | 0.9       | open 200           | true
            workload.openLoop.operations.readShare | 0.9       | open 1000          | true
            workload.openLoop.stop                 | 9s        | closed             | false
            workload.closedLoop.joinOver           | 1s        | closed             | true
            workload.closedLoop.outstanding        | 4         | open 1000          | false
            """)
    void aLaterCallReplacesOnlyWhatItSetsAndANoteSaysWhichApplied(
            String path, String value, String later, boolean isKept) {
        Scenario scenario = call(raft().set(path, value), later).build();
        ScenarioBuilder alone = call(raft(), later);

        assertThat(scenario).isEqualTo((isKept ? alone.set(path, value) : alone).build());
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
