package dev.lockstep.protocols;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.gossip.Adjacency;
import dev.lockstep.gossip.OverlayGraph;
import dev.lockstep.gossip.OverlayGraph.Shape;
import dev.lockstep.gossip.broadcast.BroadcastEvent;
import dev.lockstep.host.Observer;
import dev.lockstep.report.setup.SetUpText;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OverlayGraphTest {
    @TempDir
    Path directory;

    /** A flood takes the eccentricity of its origin. Each edge outside a spanning tree carries two redundant copies. */
    @ParameterizedTest
    @CsvSource({"GRID, 40", "LINE, 24", "TREE, 24", "RING, 25"})
    void maelstromsBroadcastExerciseAgreesWithArithmetic(Shape graph, int edges) {
        List<Integer> origins = new ArrayList<>();
        Observer observer = (nanos, node, event) -> {
            if (event instanceof BroadcastEvent.Broadcast) {
                origins.add(node);
            }
        };
        RunResult result = Runner.prepare(Scenario.fromYaml("""
                protocol: broadcast
                nodes: 25
                clients: 1
                options: {dissemination: FLOOD, graph: %s}
                network: {topology: {mesh: {delay: 100ms, clientDelay: 0ms}}}
                workload: {openLoop: {rate: 20, stop: 5s}}
                duration: 10s
                """.formatted(graph)), 1, List.of(observer))
                .execute(ProgressListener.NONE);
        double hops = origins.stream()
                .mapToInt(node -> eccentricity(graph, node))
                .average()
                .orElseThrow();
        assertPassed(result);
        assertThat(result.measures().get("reliability").doubleValue()).isEqualTo(1);
        assertThat(result.measures().get("lastDeliveryHops").doubleValue()).isEqualTo(hops);
        assertThat(result.measures().get("lastDeliverySeconds").doubleValue()).isBetween(hops * 0.1, hops * 0.101);
        assertThat(result.measures().get("relativeMessageRedundancy").doubleValue())
                .isEqualTo(2.0 * (edges - 24) / 24);
    }

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 1 {}\n1 2 {'weight': 3, 'color': '#fff'}\n2 3 {}\n",
                "# Nodes: 4 Edges: 3\n# FromNodeId\tToNodeId\n0\t1\n1\t0\n1\t2\n2\t3\n",
                "\ufeffsource,target,weight\r\n3,2,0.5\r\n\r\n\"1\", \"2\",1\r\n0,1,7",
                "\ufeff0 1 0.5\n1 1\n% comment\n  1   2 # comment\n2;3\n0 1\n",
                "Id,Source,Target\n7,ann,bob\n8,cy,bob\n9,cy,dee\n"
            })
    void everySpellingOfAnEdgeListGivesTheSameRunEvenWithoutTheFile(String text) throws IOException {
        String stored = withFile(text).toYaml();
        Files.delete(directory.resolve("edges.txt"));
        assertThat(Runner.run(Scenario.fromYaml(stored), 1).fingerprint())
                .isEqualTo(Runner.run(Scenario.fromYaml(rumor("LINE")), 1).fingerprint());
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1 2", "0", "a b", "1,,2", "1.5 2"})
    void aBadEdgeIsRejectedWithItsLine(String line) {
        assertThatThrownBy(() -> withFile("# edges\n0 1\n" + line))
                .hasMessageContaining("options.peers.graph.edgeList, line 3: '" + line + "'");
    }

    @Test
    void theSetUpStatesWhatWasReadForEachGroup() {
        Scenario scenario = Scenario.fromYaml(
                rumor("{edgeList: \"a b\\nb a\\nb c\\nc c\"}").replace("nodes: 4", "nodes: 8, groups: 2"));
        assertThat(SetUpText.of("unnamed", List.of(scenario), Seeds.range(1, 1)))
                .contains("a graph of 3 nodes and 2 edges");
        assertThat(scenario.notes()).anyMatch(note -> note.endsWith("its file has only 3 ids"));
    }

    @Test
    void aComparisonSaysThatAScenarioHasNoGraphFile() {
        List<Scenario> scenarios =
                List.of(Scenario.fromYaml(rumor("{edgeList: \"0 1\\n1 2\\n2 3\"}")), Scenario.fromYaml(rumor("LINE")));
        assertThat(SetUpText.of("both", scenarios, Seeds.range(1, 1)))
                .contains("a graph of 4 nodes and 3 edges or no graph file,");
    }

    @Test
    void aHeaderSelectsTheColumnsOfAnEdgeList() {
        Scenario scenario =
                Scenario.fromYaml(rumor("{format: EDGES, edgeList: \"n,source,target\\n0,0,1\\n0,1,2\\n0,2,3\"}"));
        assertThat(SetUpText.of("one", List.of(scenario), Seeds.range(1, 1))).contains("4 nodes and 3 edges");
    }

    @ParameterizedTest
    @CsvSource({
        "rumor, 'removal: NEVER,', everybody-hears, NOT_RUN, UNDECIDED",
        "rumor, '', interest-ends, PASSED, PASSED",
        "anti-entropy, '', replicas-become-equal, NOT_RUN, UNDECIDED"
    })
    void aDisconnectedGraphRaisesNoFalseAlarm(
            String protocol, String options, String check, CheckStatus ifSplit, CheckStatus ifCut) {
        String yaml = """
                protocol: %s
                nodes: 4
                clients: 1
                options: {%s peers: {graph: GRAPH}}
                workload: {openLoop: {rate: 2, stop: 5s}}
                checks: {synchronousHop: 10ms}
                duration: 400s
                """.formatted(protocol, options);
        Scenario split = Scenario.fromYaml(yaml.replace("GRAPH", "{edgeList: \"1 2\\n2 3\"}"));
        assertThat(split.notes()).anyMatch(note -> note.contains("2 components has 3 of 4 nodes"));
        assertStatus(split, check, ifSplit);
        String line = yaml.replace("GRAPH", "LINE");
        assertStatus(Scenario.fromYaml(line), check, CheckStatus.PASSED);
        assertStatus(Scenario.fromYaml(line + "faults: [{crash: {node: 1, at: 500ms}}]"), check, ifCut);
    }

    @Test
    void aSmallWorldKeepsItsEdgesShortensItsPathsAndIsBuiltOnce() {
        Adjacency graph = Adjacency.of(OverlayGraph.of(Shape.SMALL_WORLD), 10_000);
        assertThat(IntStream.range(0, 10_000)
                        .map(node -> graph.neighbours(node).length)
                        .sum())
                .isEqualTo(40_000);
        assertThat(graph.diameterBound()).isLessThan(60);
        assertThat(Adjacency.of(OverlayGraph.of(Shape.SMALL_WORLD), 10_000)).isSameAs(graph);
    }

    private static int eccentricity(Shape graph, int node) {
        return switch (graph) {
            case GRID -> 4 + Math.abs(node / 5 - 2) + Math.abs(node % 5 - 2);
            case LINE -> Math.max(node, 24 - node);
            // the deepest nodes, 21 to 24, are below 5, 1 and 0
            case TREE -> node <= 1 ? 3 : node <= 8 ? 4 : 5;
            default -> 12;
        };
    }

    private static void assertStatus(Scenario scenario, String name, CheckStatus status) {
        assertThat(Runner.run(scenario, 1).checks())
                .noneMatch(check -> check.status() == CheckStatus.FAILED)
                .filteredOn(check -> check.name().equals(name))
                .extracting(CheckResult::status)
                .containsExactly(status);
    }

    private Scenario withFile(String text) throws IOException {
        Files.writeString(directory.resolve("edges.txt"), text);
        return ScenarioTree.read(Files.writeString(directory.resolve("s.yaml"), rumor("{edgeList: edges.txt}")))
                .bind();
    }

    private static String rumor(String graph) {
        return "{protocol: rumor, nodes: 4, duration: 5s, options: {peers: {graph: " + graph + "}}}";
    }
}
