package dev.lockstep.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class QuiescenceMutantsTest {

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "quiescent-follower-never-wakes | quiescence-is-watched | faults: [crash: {at: 10s, node: leader}]",
                "quiescent-leader-never-wakes | quiescence-is-watched | faults: [crash: {at: 10s, node: follower}]",
                "quiesces-without-a-watch | quiescence-is-watched | faults: []",
                "wakes-without-election-timer | progress | faults: [crash: {at: 10s, node: leader}]",
                "wakes-without-heartbeats | stability | checks: {synchronousHop: 10ms}"
            })
    void aQuiescentServerThatDoesNotWakeFailsACheck(String name, String check, String setting) throws Exception {
        Mutant mutant = Species.all().stream()
                .flatMap(species -> species.mutants().stream())
                .filter(some -> some.name().equals(name))
                .findFirst()
                .orElseThrow();
        JsonNode idle = ScenarioTree.parse("{protocol: raft, nodes: 3, clients: 1, duration: 200s, " + setting
                        + ", options: {quiescence: {enabled: true}}, workload: {openLoop: {rate: 0.1}}}")
                .toJson();
        Hunt hunt = new Hunt(Strategies.named("seeds"), List.of(idle), new Hunt.Budget(3, 60, 0));
        try (MutantCompiler compiler = new MutantCompiler()) {
            assertThat(hunt.hunt(compiler.compile(mutant)).violation())
                    .isNotNull()
                    .extracting(Violation::invariant)
                    .isEqualTo(check);
        }
    }
}
