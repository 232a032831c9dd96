package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.fault.Faults;
import dev.lockstep.host.CostModel;
import dev.lockstep.network.NetworkConfig;
import dev.lockstep.network.Networks;
import dev.lockstep.workload.Workloads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenTest {
    private static final List<UnaryOperator<ScenarioEditor>> EDITS = List.of(
            editor -> editor.nodes(9),
            editor -> editor.duration(Duration.ofSeconds(145)),
            editor -> editor.network(Networks.mesh(Duration.ofMillis(2))),
            editor -> editor.network(NetworkConfig.defaults().withLoss(0.1)),
            editor -> editor.workload(Workloads.openLoop(50)),
            editor -> editor.options(Protocols.named(editor.protocol).defaultOptions()),
            editor -> editor.costs(CostModel.FREE).disk(Disk.instant()),
            editor -> editor.checks(Checks.defaults().withoutWatchdog()),
            editor -> editor.fault(Faults.at(Duration.ofSeconds(1)).node(1).crash()));

    @ParameterizedTest
    @ValueSource(
            strings = {
                "protocol: rumor",
                "preset: memberlist-lan",
                "{preset: etcd, rtt: 30ms, settings: {heartbeat-interval: 80, initial-cluster: 'a=u,b=v,c=w'}}",
                "{protocol: raft, workload: {openLoop: {stop: 55s}}, faults: [{crash: {node: 2, at: 3s, lasts: 1s, every: 25s}}]}",
                "{protocol: raft, network: {topology: {regions: {names: [us-east-1, eu-west-1, sa-east-1]}}}, options: {witnesses: sa-east-1}}"
            })
    void whatIsWrittenBindsToTheScenarioAfterAnyTwoEdits(String file) {
        Scenario loaded = Scenario.fromYaml(file);

        for (UnaryOperator<ScenarioEditor> first : EDITS) {
            for (UnaryOperator<ScenarioEditor> second : EDITS) {
                Scenario edited = second.apply(first.apply(loaded.edit())).build();

                assertThat(ScenarioTree.asWritten(edited).bind()).isEqualTo(edited);
            }
        }
    }

    @Test
    void aRecordThatJavaPassesWritesOnlyWhatItChanges() {
        Scenario scenario = Scenario.builder("swim")
                .network(NetworkConfig.defaults().withLoss(0.1))
                .checks(Checks.defaults())
                .build();

        assertThat(ScenarioTree.asWritten(scenario).toJson())
                .isEqualTo(ScenarioTree.parse("{protocol: swim, network: {loss: 0.1}}")
                        .toJson());
    }

    @Test
    void aLoadedScenarioChangesWithoutTheFilesThatItNamed(@TempDir Path directory) throws IOException {
        Path settings = Files.writeString(directory.resolve("etcd.yaml"), "heartbeat-interval: 80\n");
        Path trace = Files.writeString(directory.resolve("load.csv"), "at,op,key\n1s,put,a\n2s,get,a\n");
        Path file = Files.writeString(
                directory.resolve("scenario.yaml"),
                "{preset: etcd, settings: etcd.yaml, workload: {trace: {csv: load.csv}}}");
        Scenario loaded = Scenario.fromFile(file);
        Scenario expected = ScenarioTree.read(file).with(List.of("nodes=3")).bind();

        Files.delete(settings);
        Files.delete(trace);

        assertThat(loaded.toBuilder().set("nodes", 3).build()).isEqualTo(expected);
    }

    @Test
    void aLaterSettingOfThePresetStillApplies() {
        Scenario loaded = Scenario.fromYaml("{preset: etcd, settings: {election-timeout: 2000}}");

        assertThat(loaded.edit().nodes(3).build().toBuilder()
                        .set("settings.heartbeat-interval", 50)
                        .build())
                .isEqualTo(Scenario.fromYaml(
                        "{preset: etcd, nodes: 3, settings: {election-timeout: 2000, heartbeat-interval: 50}}"));
    }
}
