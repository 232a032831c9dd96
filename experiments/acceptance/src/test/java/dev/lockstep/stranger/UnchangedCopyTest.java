package dev.lockstep.stranger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.Verbose;
import dev.lockstep.data.LockstepMapper;
import dev.lockstep.experiment.Experiment;
import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ScenarioGenerator;
import dev.lockstep.explore.hunt.StartingPoint;
import dev.lockstep.scenario.Protocols;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.engine.PayloadPlanner;
import dev.lockstep.scenario.real.PayloadPlan;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.shrink.ScenarioText;
import dev.lockstep.stranger.ProtocolCopies.Copy;
import dev.lockstep.stranger.ProtocolCopies.Edit;
import dev.lockstep.sweep.StoredRun;
import dev.lockstep.sweep.StoredSweep;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An unchanged copy of a protocol has the fingerprint of its original, however a comparison selects it. */
@Tag("full")
class UnchangedCopyTest {
    private static final int SCENARIOS = 6;
    private static final String ACTIONS = "{from: 1s, until: 2s, actions: 2}";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim"})
    void withGeneratedOptionsAndActions(String protocol) throws IOException {
        String actions = Protocols.named(protocol).actions() == null ? null : ACTIONS;
        for (int seed = 1; seed <= SCENARIOS; seed++) {
            Scenario cluster = new ScenarioGenerator(seed).cluster(StartingPoint.of(protocol), Pins.NONE);
            Scenario scenario = Scenario.builder(protocol)
                    .nodes(cluster.nodes())
                    .options(cluster.options())
                    .network(cluster.network())
                    .set("duration", "3s")
                    .set("workload", protocol.equals("swim") ? "{script: []}" : "{openLoop: {rate: 30}}")
                    .set("randomAdministration", actions)
                    .build();
            assertSameRuns(seed % 2 == 0 ? scenario.toYaml() : ScenarioText.of(scenario.withDrawnAdministration(seed)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd           | settings: {heartbeat-interval: 50}, options: {replication: {batchDelay: 5ms}}, workload: {openLoop: {rate: 30}}
            etcd-3.6       | overrides: [{nodes: [1], settings: {election-timeout: 700}}], randomAdministration: {until: 4s}, workload: {openLoop: {rate: 30}}
            etcd-3.5       | nodes: 6, groups: 2, clients: 2, workload: {openLoop: {rate: 30}}
            memberlist-lan | faults: [{crash: {at: 1s, node: 1}}]
            """)
    void withAPreset(String preset, String fields) throws IOException {
        assertSameRuns("{preset: " + preset + ", rtt: 10ms, duration: 5s, " + fields + "}");
    }

    @Test
    void theOverwrittenValuesInTheLogOfAGossipStoreNeedNoHeap() {
        // 40 GB of values reach each replica
        String yaml = "{nodes: 3, duration: 42s, workload: {openLoop: {rate: 20, operations:"
                + " {readShare: 0, valueSize: 50MB, keys: {count: 1}}}}, protocol: ";
        PayloadPlan original = PayloadPlanner.planOf(Scenario.fromYaml(yaml + "gossip}"));
        Copy copy = ProtocolCopies.unchanged("gossip");

        PayloadPlan copied = copy.call(() -> PayloadPlanner.planOf(Scenario.fromYaml(yaml + copy.name() + "}")));

        assertThat(copied).isEqualTo(original);
        assertThat(copied.neededMebibytes()).isLessThan(10_000);
    }

    @Test
    void aNameThatDiffersOnlyInCaseSelectsItsOwnProtocol() {
        Copy copy = ProtocolCopies.variant(
                "rumor", "upper-rumor", new Edit("RumorProtocol.java", "\"upper-rumor\"", "\"Rumor\""));

        for (String name : List.of("rumor", "Rumor")) {
            String selected = copy.call(() -> Protocols.named(name).name());
            assertThat(selected).isEqualTo(name);
        }
    }

    private void assertSameRuns(String yaml) throws IOException {
        Scenario original = Scenario.fromYaml(yaml);
        String expected = Runner.run(original, 1).fingerprint();
        Copy copy = ProtocolCopies.unchanged(original.protocol());
        Path out = Files.createTempDirectory(directory, "runs");
        String file = Files.writeString(out.resolve("scenario.yaml"), yaml).toString();
        String assignment = "protocol=" + copy.name();
        copy.run(() -> {
            assertThat(lockstep("run", file, "--set", assignment, "--out=" + out.resolve("run")))
                    .as(yaml)
                    .contains(expected, copy.name());
            lockstep("compare", file, "--arm", assignment, "--seeds=1..2", "--out=" + out.resolve("arm"));
            Experiment experiment = Experiment.of(original).seeds(1, 2);
            experiment
                    .vary("protocol", original.protocol(), copy.name())
                    .saveTo(out.resolve("vary"))
                    .run();
            experiment
                    .compareWith("copy", scenario -> scenario.set("protocol", copy.name()))
                    .saveTo(out.resolve("compareWith"))
                    .run();
            for (String way : List.of("arm", "vary", "compareWith")) {
                assertThat(StoredSweep.read(out.resolve(way)).readRuns(out.resolve(way)))
                        .as("%s of %s", way, yaml)
                        .filteredOn(run -> run.seed() == 1)
                        .extracting(StoredRun::fingerprint)
                        .containsExactly(expected, expected);
            }
            assertSameOptionsInScorecardAndExploration(ScenarioTree.parse(yaml), copy.name());
        });
    }

    private static void assertSameOptionsInScorecardAndExploration(ScenarioTree file, String copy) {
        Scenario original = file.bind();
        Record ofColumn =
                new ScorecardBuilder(List.of(copy)).environment(original).options(copy);
        assertThat(LockstepMapper.json().write(ofColumn))
                .isEqualTo(LockstepMapper.json().write(original.options()));

        List<String> change = List.of("protocol=" + copy);
        assertThat(Pins.ofFile(file, file.with(change).bind(), change).without("protocol"))
                .isEqualTo(Pins.ofFile(file, original, List.of()));
    }

    private static String lockstep(String... arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        int exitCode = Verbose.execute(arguments, stream, stream);
        String text = bytes.toString(StandardCharsets.UTF_8);
        assertThat(exitCode).as(text).isZero();
        return text;
    }
}
