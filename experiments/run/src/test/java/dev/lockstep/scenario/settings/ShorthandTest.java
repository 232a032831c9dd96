package dev.lockstep.scenario.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.Faults;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioBuilder;
import dev.lockstep.scenario.ScenarioTree;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ShorthandTest {
    private static final String REGIONS =
            "network: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}, ";
    private static final String REPEATED = "{crash: {node: 1, at: 3s, lasts: 500ms, every: 5s}}";

    static Stream<Arguments> changes() {
        return Stream.of(
                arguments(
                        "nodes: 3, faults: [{crash: {node: [0, 1], at: 5s, restartAfter: 1s}}]",
                        "faults.0.crash.restartAfter=8s"),
                arguments(
                        "faults: [{crash: {node: [0, 1], at: 5s, restartAfter: 1s}}, {crash: {node: 2, at: 9s, restartAfter: 1s}}]",
                        "faults.1.crash.at=12s"),
                arguments("faults: [{crash: {node: 2, at: 3s, lasts: 500ms, every: 5s}}]", "faults.0.crash.every=7s"),
                arguments("faults: [{crash: {node: 2, at: 3s, lasts: 500ms, every: 5s}}]", "duration=45s"),
                arguments("faults: [{crash: {node: 2, at: 3s, lasts: 500ms, every: 5s}}]", "duration=10s"),
                arguments("faults: [{crash: {node: 0, at: 5s, lasts: 1s}}]", "faults.0.crash.lasts=3s"),
                arguments("faults: [{rollingRestart: {at: 2s, downtime: 500ms, gap: 1s}}]", "nodes=7"),
                arguments(
                        REGIONS + "nodes: 3, faults: [{crash: {region: eu-west-1, at: 5s, restartAfter: 1s}}]",
                        "nodes=9"),
                arguments(
                        REGIONS
                                + "nodes: 3, faults: [{partition: {groups: [us-east-1, [eu-west-1, ap-northeast-1]], at: 5s, lasts: 1s}}]",
                        "nodes=9"),
                arguments("faults: [{isolate: {nodes: [0, 1], at: 5s, lasts: 1s}}]", "nodes=7"),
                arguments("faults: [{crash: {nodes: 40%, at: 5s, restartAfter: 1s}}]", "nodes=15"),
                arguments(
                        "groups: 2, nodes: 6, faults: [{crash: {group: 1, node: 0, at: 5s, restartAfter: 1s}}]",
                        "nodes=10"),
                arguments(
                        "protocol: swim, nodes: 7, administration: [{at: 5s, action: {leave: {node: 5..6}}}]",
                        "administration.0.at=9s"),
                arguments(REGIONS + "nodes: 3, options: {witnesses: ap-northeast-1}", "nodes=9"),
                arguments(REGIONS + "nodes: 3, options: {leaderPriorities: {eu-west-1: 2}}", "nodes=6"),
                arguments(REGIONS + "nodes: 3, overrides: [{region: eu-west-1, disk: {fsync: 20ms}}]", "nodes=9"),
                arguments(REGIONS + "groups: 2, nodes: 10, options: {leaderPriorities: {eu-west-1: 2}}", "nodes=14"),
                arguments(
                        "preset: etcd, nodes: 3, faults: [{crash: {node: 1, at: 3s, lasts: 500ms, every: 5s}}]",
                        "duration=45s"),
                arguments(
                        "nodes: 4, faults: [{crash: {node: [1, 2], at: 3s, lasts: 500ms, every: 5s}}]",
                        "protocol=pbft"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aLoadedScenarioChangesAsItsFileDoes(String fields, String assignment) {
        String file = (fields.startsWith("protocol") ? "{" : "{protocol: raft, ") + fields + ", duration: 20s}";
        Scenario loaded = Scenario.fromYaml(file);
        Scenario expected = ScenarioTree.parse(file).with(List.of(assignment)).bind();
        String[] parts = assignment.split("=", 2);

        assertThat(ScenarioTree.asWritten(loaded).bind()).isEqualTo(loaded);
        assertThat(ScenarioTree.asWritten(loaded).with(List.of(assignment)).bind())
                .isEqualTo(expected);
        assertThat(loaded.toBuilder().set(parts[0], parts[1]).build()).isEqualTo(expected);
    }

    @Test
    void aRepetitionFillsTheDurationThatFollowsTheWorkload() {
        String file = "{protocol: raft, workload: {openLoop: {stop: %ds}}, faults: [" + REPEATED + "]}";
        Scenario loaded = Scenario.fromYaml(file.formatted(60));
        Scenario longer = Scenario.fromYaml(file.formatted(120));

        assertThat(longer.faults().size()).isGreaterThan(loaded.faults().size());
        assertThat(loaded.toBuilder().workload(longer.workload()).build()).isEqualTo(longer);
        assertThat(loaded.toBuilder().set("workload.openLoop.stop", "120s").build())
                .isEqualTo(longer);
    }

    @Test
    void theBuilderExpandsAgainButTheEditorDoesNot() {
        String file = "{protocol: raft, " + REGIONS
                + "nodes: %d, duration: %ds, options: {witnesses: ap-northeast-1}, faults: [" + REPEATED
                + ", {rollingRestart: {at: 2s, downtime: 100ms, gap: 1s}}]}";
        Scenario loaded = Scenario.fromYaml(file.formatted(3, 20));
        UnaryOperator<Scenario> grown = scenario ->
                scenario.toBuilder().nodes(9).duration(Duration.ofSeconds(45)).build();

        assertThat(grown.apply(loaded)).isEqualTo(Scenario.fromYaml(file.formatted(9, 45)));
        Scenario edited =
                loaded.edit().nodes(9).duration(Duration.ofSeconds(45)).build();
        assertThat(loaded.edit().build()).isEqualTo(loaded);
        assertThat(edited.faults()).isEqualTo(loaded.faults());
        assertThat(edited.options()).isEqualTo(loaded.options());
        assertThat(ScenarioTree.asWritten(edited).bind()).isEqualTo(edited);
    }

    @Test
    void oneCallAddsAFaultOnSeveralNodesAsAFileDoes() {
        String earlier = "{pause: {node: 2, at: 1s, lasts: 1s}}";
        FaultPlan crashes = Faults.at(Duration.ofSeconds(5)).nodes(0, 1).each(Faults.OnNode::crash);
        Scenario expected =
                Scenario.fromYaml("{protocol: raft, faults: [" + earlier + ", {crash: {node: [0, 1], at: 5s}}]}");

        assertThat(Scenario.builder("raft")
                        .fault(expected.faults().faults().get(0))
                        .fault(crashes)
                        .build())
                .isEqualTo(expected);
        assertThat(Scenario.builder("raft")
                        .set("faults", "[" + earlier + "]")
                        .fault(crashes)
                        .build())
                .isEqualTo(expected);
    }

    static Stream<FaultPlan> onZeroNodes() {
        Faults at = Faults.at(Duration.ofSeconds(5));
        return Stream.of(
                at.nodes(new int[0]).each(Faults.OnNode::crash),
                at.nodes("0%").each(node -> node.pause(Duration.ofSeconds(1))),
                FaultPlan.of(at.nodes("0 nodes").partitionFrom("rest")),
                FaultPlan.of(at.nodes(new int[0]).overload(Duration.ofSeconds(1))));
    }

    @ParameterizedTest
    @MethodSource("onZeroNodes")
    void aFaultThatJavaPutsOnZeroNodesIsOmittedWithANote(FaultPlan plan) {
        Fault other = Faults.at(Duration.ofSeconds(1)).leader().crash();

        Scenario scenario = Scenario.builder("raft").fault(other).fault(plan).build();

        assertThat(scenario).isEqualTo(Scenario.builder("raft").fault(other).build());
        assertThat(scenario.notes()).anyMatch(note -> note.matches("faults\\[1].* selects no node.*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {crash: {node: [0, 1], at: 5s, restartAfter: 1s}} | faults.1.crash.at           | 7s
            {crash: {node: 2, at: 3s, lasts: 1s, every: 5s}}  | faults.2.crash.restartAfter | 2s
            {isolate: {nodes: [0, 1], at: 5s, lasts: 1s}}     | faults.0.partition.lasts    | 2s
            {crash: {node: 0, at: 5s, lasts: 1s}}             | faults.0.crash.restartAfter | 2s
            """)
    void aPathOfTheExpansionStillWorksInJava(String fault, String path, String value) {
        Scenario loaded = Scenario.fromYaml("{protocol: raft, duration: 20s, faults: [" + fault + "]}");

        assertThat(loaded.toBuilder().set(path, value).build())
                .isEqualTo(ScenarioTree.of(loaded)
                        .with(List.of(path + "=" + value))
                        .bind())
                .isNotEqualTo(loaded);
    }

    @Test
    void aPathOfTheExpansionWorksAfterAnotherChangeOfItsList() {
        Scenario loaded =
                Scenario.fromYaml("{protocol: raft, duration: 20s, faults: [{crash: {node: [0, 1], at: 5s}}]}");
        List<String> changes = List.of("faults.0.crash.at=6s", "faults.1.crash.at=7s");
        Scenario expected = ScenarioTree.of(loaded).with(changes).bind();

        assertThat(loaded.toBuilder()
                        .set("faults.0.crash.at", "6s")
                        .set("faults.1.crash.at", "7s")
                        .build())
                .isEqualTo(expected);
        assertThat(ScenarioTree.asWritten(loaded)
                        .with(changes.subList(0, 1))
                        .with(changes.subList(1, 2))
                        .bind())
                .isEqualTo(expected);
    }

    @Test
    void anAppendedFaultKeepsTheRepetitionAndAReplacedListDoesNot() {
        Scenario loaded = Scenario.fromYaml(
                "{protocol: raft, duration: 20s, faults: [{crash: {node: 2, at: 3s, lasts: 500ms, every: 5s}}]}");
        ScenarioBuilder appended = loaded.toBuilder()
                .fault(Faults.at(Duration.ofSeconds(1)).leader().crash());
        ScenarioBuilder replaced = loaded.toBuilder().faults(loaded.faults());

        assertThat(appended.duration(Duration.ofSeconds(45)).build().faults().size())
                .isEqualTo(10);
        assertThat(replaced.duration(Duration.ofSeconds(45)).build().faults().size())
                .isEqualTo(4);
    }
}
