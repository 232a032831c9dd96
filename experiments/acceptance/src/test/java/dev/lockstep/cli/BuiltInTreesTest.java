package dev.lockstep.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.cli.shared.ScenarioSource;
import dev.lockstep.scenario.Catalog;
import dev.lockstep.scenario.CatalogEntry;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class BuiltInTreesTest {

    @Test
    void theTreeOfAnExperimentBindsToItsScenario() {
        assertThat(Catalog.all()).isNotEmpty();
        for (CatalogEntry entry : Catalog.all()) {
            assertThat(ScenarioTree.of(ScenarioSource.tree(entry).bind()).toJson())
                    .as(entry.name())
                    .isEqualTo(ScenarioTree.of(entry.scenario()).toJson());
        }
    }

    /** The tree has only what the experiment states, but {@code --set} may name whatever its scenario shows. */
    @ParameterizedTest
    @ValueSource(strings = {"raft-hour", "pbft-view-change", "raft-groups"})
    void everyValueOfAScenarioCanBeAssigned(String name) {
        CatalogEntry entry = Catalog.all().stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow();
        ScenarioTree tree = ScenarioSource.tree(entry);
        JsonNode complete = ScenarioTree.of(entry.scenario()).toJson();

        assertThat(assignments("", complete))
                .hasSizeGreaterThan(30)
                .allSatisfy(assignment -> assertThat(
                                ScenarioTree.of(tree.with(List.of(assignment)).bind())
                                        .toJson())
                        .as(assignment)
                        .isEqualTo(complete));
    }

    /** Returns an assignment of its own value to each leaf. */
    private static Stream<String> assignments(String path, JsonNode value) {
        if (value.isObject()) {
            String prefix = path.isEmpty() ? "" : path + ".";
            return value.properties().stream().flatMap(field -> assignments(prefix + field.getKey(), field.getValue()));
        }
        return value.path(0).isObject()
                ? IntStream.range(0, value.size()).boxed().flatMap(i -> assignments(path + "." + i, value.get(i)))
                : Stream.of(path + "=" + value);
    }
}
