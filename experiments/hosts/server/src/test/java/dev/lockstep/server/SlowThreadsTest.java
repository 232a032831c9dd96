package dev.lockstep.server;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.generate.ClusterGenerator;
import dev.lockstep.explore.generate.SwarmStrategy;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fault slowThreads in scenarios. */
final class SlowThreadsTest {
    private static final String TOY = """
            protocol: server
            nodes: 1
            clients: 1
            options:
              mainClass: org.example.toyserver.ToyServer
              arguments: [/toy.cfg, "${id}"]
              files: {/toy.cfg: "server=${each.host}"}
              client: {className: org.example.toyserver.ToyClient, settings: {port: "7000"}, timeout: 300ms}
              finalReads: 1s
            workload: {closedLoop: {start: 200ms, thinkTime: 100ms, operations: {readShare: 1}}}
            duration: 3s
            """;

    private static final String RAFT = "{protocol: raft, nodes: 3, clients: 1, duration: 3s}";

    private static Scenario scenario(String yaml, String... assignments) {
        return ScenarioTree.parse(yaml).with(List.of(assignments)).bind();
    }

    private static RunResult run(String yaml, String faults) {
        return Runner.run(scenario(yaml, "faults=[" + faults + "]"), 1);
    }

    @Test
    void theSeedSelectsAtLeastOneThreadAndTheResultNamesIt() {
        RunResult result = run(TOY, "slowThreads: {node: 0, at: 500ms, lasts: 1s}");

        assertThat(result.faults().get(0).fault()).contains("by up to 50ms (held ");
        assertPassed(result);
    }

    @Test
    void aPatternThatMatchesNothingHasNoEffect() {
        RunResult result = run(TOY, "slowThreads: {node: 0, at: 500ms, lasts: 1s, threads: nobody}");

        assertThat(result.faults().get(0).noEffect().reason()).startsWith("no thread was held (threads that woke up: ");
    }

    @Test
    void itWorksInEachGroup() {
        String fault = "faults=[slowThreads: {machine: 0, at: 500ms, lasts: 1s}]";
        RunResult result =
                Runner.run(scenario(TOY, "groups=2", "nodes=2", "clients=2", "machines={count: 1}", fault), 1);

        assertThat(result.faults().get(0).fault()).contains("(held ");
        assertPassed(result);
    }

    @Test
    void nodesWithoutThreadsRefuseIt() {
        assertThatThrownBy(() -> run(RAFT, "slowThreads: {node: 0, at: 0s}"))
                .hasMessageContaining("requires a whole server or a threaded library");
    }

    @Test
    void anInvalidPatternIsNamed() {
        assertThatThrownBy(() -> run(TOY, "slowThreads: {node: 0, at: 1s, threads: \"a(\"}"))
                .hasMessageContaining("threads=a( must be a regular expression");
    }

    @Tag("ci")
    @Test
    void explorationGeneratesItOnlyForNodesWithThreads() {
        assertThat(isGenerated(TOY)).isTrue();
        assertThat(isGenerated(RAFT)).isFalse();
    }

    private static boolean isGenerated(String yaml) {
        SwarmStrategy strategy = new SwarmStrategy(new ClusterGenerator(scenario(yaml), Pins.NONE), false);
        return LongStream.range(0, 10)
                .mapToObj(strategy::scenario)
                .flatMap(scenario -> scenario.faults().faults().stream())
                .anyMatch(NodeFault.SlowThreads.class::isInstance);
    }
}
