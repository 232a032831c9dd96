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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoredSettingsTest {

    @TempDir
    private Path folder;

    @Tag("ci")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd | settings.heartbeat-interval=50,60 | settings: {election-timeout: 600, initial-cluster-token: hunter2}
            etcd | settings.heartbeat-interval=50,60 | settings: "ETCD_ELECTION_TIMEOUT=600\\nETCD_AUTH_TOKEN=hunter2\\nPASSWORD=hunter2"
            etcd | preset=etcd-3.5,etcd-3.6 | settings: {image: "hunter2/etcd:v3.5.1", command: [etcd, --election-timeout=600, --discovery=hunter2]}
            etcd | settings={election-timeout: 600, auth-token: hunter2},{election-timeout: 700, auth-token: hunter2} | rtt: 1ms
            etcd | settings=[--election-timeout=600, --discovery=hunter2],"ETCD_ELECTION_TIMEOUT=700 ETCD_AUTH_TOKEN=hunter2" | rtt: 1ms
            etcd | settings={apiVersion: v1, metadata: {a: hunter2}, spec: {containers: [{args: [--election-timeout=600]}]}} | rtt: 1ms
            etcd | settings.initial-cluster-token=hunter2 | rtt: 1ms
            etcd | settings.env={ETCD_ELECTION_TIMEOUT: 600, ETCD_AUTH_TOKEN: hunter2} | rtt: 1ms
            etcd | settings.command=[etcd, --election-timeout=600, --discovery=hunter2] | rtt: 1ms
            etcd | overrides=[{nodes: [0], settings: {election-timeout: 600, auth-token: hunter2}}],[] | rtt: 1ms
            etcd | overrides.0.settings.auth-token=hunter2 | overrides: [{nodes: [0], settings: {election-timeout: 600}}]
            etcd | overrides[0].settings.auth-token=hunter2 | overrides: [{nodes: [0], settings: {election-timeout: 600}}]
            etcd | overrides[0]={nodes: [0], settings: {election-timeout: 600, auth-token: hunter2}} | overrides: [{nodes: [1], settings: {election-timeout: 600}}]
            memberlist-lan | settings={SecretKey: hunter2, ProbeInterval: 600ms},{encrypt: hunter2} | rtt: 1ms
            memberlist-wan | settings.gossip_wan={gossip_nodes: 2, key: hunter2} | rtt: 1ms
            memberlist-lan | settings.acl.tokens.agent=hunter2 | rtt: 1ms
            etcd | rtt=1ms,2ms | overrides: [{nodes: [0], settings: {election-timeout: 600, auth-token: hunter2}}]
            etcd | settings.heartbeat-interval=50,60 | settings: {heartbeat-interval: 900, election-timeout: 600, auth-token: hunter2}
            memberlist-lan | settings.ProbeTimeout=1ms,2ms | settings: {SecretKey: hunter2, ProbeInterval: 600ms}
            memberlist-lan | preset=memberlist-lan,memberlist-wan | settings: {encrypt: hunter2, acl: {tokens: {agent: hunter2}}, gossip_lan: {gossip_nodes: 2, key: hunter2}, gossip_wan: [{gossip_nodes: 5, key: hunter2}]}
            """)
    void sweepsAndCapsulesHoldNoSecretButTheSameScenarios(String preset, String parameter, String settings)
            throws IOException {
        SweepPlan plan = shard(preset, parameter, settings);

        SweepFolders.create(folder, plan).close();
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

        assertThatThrownBy(() -> SweepFolders.create(folder, plan))
                .hasMessageStartingWith("with --shard, settings must be valid on their own and varied by name");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            settings={auth-token: hunter2a},{auth-token: hunter2b} | must not produce the same scenario
            settings={election-timeout: 1, auth-token: hunter2},{} | election-timeout
            """)
    void anErrorAboutCellsHasNoSecret(String parameter, String message) {
        assertThatThrownBy(() -> shard("etcd", parameter, ""))
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void anErrorAboutArmsHasNoSecret() {
        String arm = "settings={election-timeout: 1, auth-token: hunter2}";
        ScenarioTree tree = ScenarioTree.parse("preset: etcd").with(List.of(arm));
        Sweep grid = Sweep.of(tree).arm(arm, tree);

        assertThatThrownBy(() -> grid.arm(arm, tree))
                .hasMessageContaining("only once")
                .hasMessageNotContaining("hunter2");
        assertThatThrownBy(() -> grid.seeds(Seeds.parse("1..2")).parallel(1).prepare())
                .hasMessageStartingWith("arm settings=")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aSweepWhoseAxesHaveIgnoredValuesFromAnEarlierReleaseResumes() throws IOException {
        SweepPlan plan = shard("etcd", "settings={election-timeout: 600, auth-token: hunter2}", "");
        SweepFolders.create(folder, plan).close();
        Path file = folder.resolve(SweepFolder.SWEEP_JSON);
        Files.writeString(file, Files.readString(file).replace("(not stored)", "hunter2"));

        assertThat(SweepFolder.requireSame(folder, plan)).isEqualTo(folder);
        SweepPlan other = shard("etcd", "settings={election-timeout: 700, auth-token: hunter2}", "");
        assertThatThrownBy(() -> SweepFolder.requireSame(folder, other))
                .hasMessageContaining("700")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "settings.auth-token=jwt,priv-key=hunter2,nodes=600",
                "--set=settings={election-timeout: 600, a: hunter2},{b: hunter2}",
                "settings=--a=hunter2 --election-timeout=600,--a=hunter2 --election-timeout=700",
                "slow:rtt=600ms,settings.SecretKey=hunter2",
                "nodes=600,settings={a: hunter2",
                "settings.command.1=--discovery=hunter2,rtt=600ms",
                "settings.env.0.value=hunter2,rtt=600ms"
            })
    void anArgumentLosesOnlyItsIgnoredValues(String argument) {
        String redacted = Redaction.ofText(argument);

        assertThat(redacted).contains("600").doesNotContain("hunter2");
        assertThat(Redaction.ofText(redacted)).isEqualTo(redacted);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "settings=a.env, b.env",
                "settings.election-timeout=500..900 step 100",
                "settings.ETCD_PRE_VOTE=true,false",
                "settings.gossip_lan.probe_interval=1s,2s",
                "settings.0=--heartbeat-interval=50,--heartbeat-interval=60",
                "settings={ProbeInterval: 2s},{},null",
                "settings=[--election-timeout=600]",
                "overrides=[{nodes: [0], disk: {fsync: 1ms}}]",
                "options.client.settings.user=a",
                "settings.heartbeat-interval * 5 <= settings.election-timeout",
                "settings.heartbeat-interval<=settings.election-timeout",
                "settings.heartbeat-interval == 50"
            })
    void anArgumentWithoutIgnoredValuesIsUnchanged(String argument) {
        assertThat(Redaction.ofText(argument)).isEqualTo(argument);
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
