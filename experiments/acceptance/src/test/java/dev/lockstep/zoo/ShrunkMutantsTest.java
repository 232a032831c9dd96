package dev.lockstep.zoo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class ShrunkMutantsTest {

    /** The first fails among hundreds of faults and actions. The second needs a false death, which the correct code never declares. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"raft, one-majority-elects", "swim, counts-a-witness-twice"})
    void aFailureShrinksToAFewStepsThatPassWithoutTheBug(String protocol, String name) throws Exception {
        Species species = Species.all().stream()
                .filter(some -> some.protocol().equals(protocol))
                .findFirst()
                .orElseThrow();
        Mutant mutant = species.mutants().stream()
                .filter(some -> some.name().equals(name))
                .findFirst()
                .orElseThrow();
        List<JsonNode> habitats = species.habitats().stream().map(Habitat::tree).toList();
        Hunt hunt =
                new Hunt(Strategies.named("guided"), habitats, new Hunt.Budget(1_000, Double.POSITIVE_INFINITY, 200));

        try (MutantCompiler compiler = new MutantCompiler()) {
            Hunt.Outcome outcome = hunt.hunt(compiler.compile(mutant));

            assertThat(outcome.steps()).isBetween(1, 8);
            assertThat(outcome.falseAlarm()).isNull();
        }
    }
}
