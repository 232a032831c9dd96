package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.lockstep.fault.Faults;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ShorthandTest {
    private static final String REGIONS =
            "network: {topology: {regions: {names: [us-east-1, eu-west-1, ap-northeast-1]}}}, ";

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
