package dev.lockstep.server;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.Strategy;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.NodeOverride;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Release 2 reads the data of release 1. Release 3 works by itself, but looks for its data under other names. */
@Tag("ci")
final class UpgradeTest {
    private static final String UPGRADE = """
            protocol: server
            nodes: 1
            clients: 1
            options:
              jars: [v1]
              variables: {argument: a, other: x}
              mainClass: org.example.versioned.VersionedServer
              arguments: ["${argument}", "${other}"]
              files: {config: old}
              client: {className: org.example.toyserver.ToyClient, settings: {port: 7000}, timeout: 300ms}
              finalReads: 1s
            workload:
              closedLoop: {start: 200ms, thinkTime: 100ms, operations: {keys: {count: 1}, writes: {put: 0, append: 1}}}
            overrides: [{nodes: [0], from: 1s, options: {jars: [v3]}}]
            faults: [{stop: {node: 0, at: 1s, restartAfter: 100ms}}]
            duration: 3s
            """;

    @TempDir
    private static Path directory;

    @BeforeAll
    static void compileReleases() throws IOException {
        for (int release = 1; release <= 3; release++) {
            Path classes = Files.createDirectory(directory.resolve("v" + release));
            Path source = Files.writeString(
                    classes.resolve("Release.java"),
                    "public class Release { public static String SUFFIX = \"%s\"; }"
                            .formatted(release < 3 ? ".db" : ".data"));
            assertThat(ToolProvider.getSystemJavaCompiler()
                            .run(null, null, null, "-cp", classes.toString(), source.toString()))
                    .isZero();
        }
    }

    private static Scenario upgrade(String... assignments) {
        return ScenarioTree.parse(UPGRADE)
                .readFrom(directory.resolve("s.yaml"))
                .with(List.of(assignments))
                .bind();
    }

    private static CheckStatus status(String... assignments) {
        return Runner.run(upgrade(assignments), 1).status();
    }

    @Test
    void onlyAnUpgradeRevealsTheIncompatibility() {
        assertThat(status("overrides=[]")).isEqualTo(CheckStatus.PASSED);
        assertThat(status("overrides=[{nodes: [0], options: {jars: [v3]}}]")).isEqualTo(CheckStatus.PASSED);
        assertThat(status("overrides.0.options.jars=[v2]")).isEqualTo(CheckStatus.PASSED);
        assertThat(status()).isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void eachGroupRunsItsOwnRelease() {
        LoggedRun run = LoggedRun.of(upgrade(
                "nodes=2",
                "clients=2",
                "groups=2",
                "workload.closedLoop.operations.keys.count=2",
                "overrides.0.nodes=[1]",
                "faults.0.stop.node=1"));

        assertThat(run.lines()).containsExactly(".db a old", ".db a old", ".data a old+");
        assertThat(run.result().status()).isEqualTo(CheckStatus.FAILED);
    }

    @Test
    void aFileIsReplacedOnlyWhenItsTextInTheScenarioChanges() {
        Scenario scenario =
                upgrade("faults=[{kill: {node: 0, at: 500ms, restartAfter: 100ms, every: 500ms, times: 4}}]")
                        .toBuilder()
                        .overrides(List.of(
                                NodeOverride.of(List.of(0), "options.files.config=new", "options.variables.argument=b")
                                        .afterRestartFrom(Duration.ofSeconds(1)),
                                NodeOverride.of(List.of(0), "options.files.config=old")
                                        .afterRestartFrom(Duration.ofSeconds(2))))
                        .build();

        assertThat(LoggedRun.of(scenario).lines())
                .containsExactly(".db a old", ".db a old+", ".db b new", ".db b new+", ".db b old");
    }

    @Test
    void aResourceIsReplacedOnlyWhenAnOverrideChangesIt() throws IOException {
        Path resources = Files.createDirectory(directory.resolve("resources"));
        Files.writeString(resources.resolve("first"), "old");
        Files.writeString(resources.resolve("second"), "new");
        Scenario scenario = ScenarioTree.parse(
                        UPGRADE.replace("files: {config: old}", "resources: {config: '${source}'}"))
                .readFrom(directory.resolve("s.yaml"))
                .with(List.of(
                        "options.jars=[v1, resources]",
                        "options.variables.source=first",
                        "overrides=[{nodes: [0], from: 1s, options: {variables: {source: second}}}]",
                        "faults=[{kill: {node: 0, at: 500ms, restartAfter: 100ms, every: 500ms, times: 2}}]"))
                .bind();

        assertThat(LoggedRun.of(scenario).lines()).containsExactly(".db a old", ".db a old+", ".db a new");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[]",
                "overrides.0.from=1h",
                "overrides=[{nodes: [0], from: 500ms, options: {jars: [v3]}}, {nodes: [0], from: 1s, options: {jars: [v1]}}]"
            })
    void anOverrideThatNeverTakesEffectIsUndecided(String assignment) {
        assertThat(status(assignment)).isEqualTo(CheckStatus.UNDECIDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"variables.typo=1", "client.bound=true", "log.leader=x", "quorum=1", "finalReads=2s"})
    void anOverrideThatNoServerWouldSeeIsRejected(String assignment) {
        assertThatThrownBy(() -> upgrade("overrides.0.options." + assignment))
                .hasMessageContaining("overrides[0].options.");
    }

    @Test
    void everyGeneratedRunPerformsTheUpgrade() {
        for (StrategyName name : List.of(StrategyName.SWARM, StrategyName.SHORT)) {
            Strategy strategy = name.on(upgrade("overrides.0.from=1h", "overrides.0.options.jars=[v2]"), Pins.NONE);
            for (int seed = 1; seed <= 3; seed++) {
                RunResult result = Runner.run(strategy.scenario(seed), seed);

                assertPassed(result);
                assertThat(result.checks()).noneMatch(check -> check.name().equals("overrides"));
            }
        }
    }
}
