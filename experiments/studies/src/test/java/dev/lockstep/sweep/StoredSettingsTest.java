package dev.lockstep.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.store.Capsule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredSettingsTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd | settings.heartbeat-interval=50,60 | settings: {election-timeout: 600, initial-cluster-token: hunter2}
            etcd | settings.heartbeat-interval=50,60 | settings: "ETCD_ELECTION_TIMEOUT=600\\nETCD_AUTH_TOKEN=hunter2\\nPASSWORD=hunter2"
            etcd | preset=etcd-3.5,etcd-3.6 | settings: {image: "hunter2/etcd:v3.5.1", command: [etcd, --election-timeout=600, --discovery=hunter2]}
            etcd | rtt=1ms,2ms | overrides: [{nodes: [0], settings: {election-timeout: 600, auth-token: hunter2}}]
            etcd | settings.heartbeat-interval=50,60 | settings: {heartbeat-interval: 900, election-timeout: 600, auth-token: hunter2}
            memberlist-lan | settings.ProbeTimeout=1ms,2ms | settings: {SecretKey: hunter2, ProbeInterval: 600ms}
            memberlist-lan | preset=memberlist-lan,memberlist-wan | settings: {encrypt: hunter2, acl: {tokens: {agent: hunter2}}, gossip_lan: {gossip_nodes: 2, key: hunter2}, gossip_wan: [{gossip_nodes: 5, key: hunter2}]}
            """)
    void sweepsAndCapsulesHoldNoSecretButTheSameScenarios(String preset, String parameter, String settings)
            throws IOException {
        SweepPlan plan = shard(preset, parameter, settings);

        SweepFolder.create(folder, plan).close();
        Run run = Runner.prepare(plan.cells().get(0).scenario(), 1);
        Capsule.ofAssertion(run, run.execute(ProgressListener.NONE), "any").write(folder);

        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                assertThat(file).content().doesNotContain("hunter2");
            }
        }
        assertThat(hashes(StoredSweep.read(folder).wholePlan(folder))).isEqualTo(hashes(plan));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings.heartbeat-interval=50,60 | {heartbeat-interval: 100, command: [--heartbeat-interval=200, --election-timeout=3000]}
            settings.0=--heartbeat-interval=50,--heartbeat-interval=60 | [--heartbeat-interval=200, --election-timeout=3000]
            """)
    void aShardThatCouldNotBeMergedIsRejectedBeforeItRuns(String parameter, String settings) {
        SweepPlan plan = shard("etcd", parameter, "settings: " + settings);

        assertThatThrownBy(() -> SweepFolder.create(folder, plan))
                .hasMessageStartingWith("with --shard, settings must be valid on their own and varied by name");
    }

    private static SweepPlan shard(String preset, String parameter, String settings) {
        return Sweep.of(ScenarioTree.parse("preset: " + preset + "\nnodes: 3\nduration: 1100ms\n" + settings))
                .parameter(parameter)
                .seeds(1, 1)
                .shard(new Shard(1, 2))
                .plan();
    }

    private static List<String> hashes(SweepPlan plan) {
        return plan.cells().stream().map(Cell::scenarioHash).toList();
    }
}
