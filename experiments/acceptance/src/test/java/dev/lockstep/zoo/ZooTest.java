package dev.lockstep.zoo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.sampling.SampleSize;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.Violation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The part of the zoo that takes seconds. The whole of it is a command: see docs/internals/testing.md. */
class ZooTest {

    private static final Hunt.Budget FEW = new Hunt.Budget(40, 60, 0);

    @Test
    void eachMutantFitsTheSources() {
        for (Species species : Species.all()) {
            assertThat(species.mutants()).extracting(Mutant::name).doesNotHaveDuplicates();
            for (Mutant mutant : species.mutants()) {
                assertThat(MutatedSource.of(mutant)).isNotEmpty();
            }
        }
    }

    @Tag("slow")
    @Tag("full")
    @Test
    void eachMutantCompiles() throws Exception {
        try (MutantCompiler compiler = new MutantCompiler()) {
            for (Species species : Species.all()) {
                for (Mutant mutant : species.mutants()) {
                    assertThat(compiler.compile(mutant)).isNotEmpty();
                }
            }
        }
    }

    @Test
    void aDirectoryReplacesTheMutants(@TempDir Path directory) throws Exception {
        Files.writeString(
                directory.resolve("pbft.yaml"),
                "mutants: [{name: own, fault: f, known: k, edits: [{in: pbft/Replica, replace: a, by: b}]}]");

        assertThat(Species.in(directory)).singleElement().satisfies(species -> {
            assertThat(species.mutants()).extracting(Mutant::name).containsExactly("own");
            assertThat(species.habitats()).isEqualTo(species("pbft").habitats());
        });
    }

    @Test
    void aMutantWhoseTextIsGoneIsNamed() {
        Mutant old = new Mutant(
                "of-yesterday",
                "nothing",
                "nowhere",
                null,
                List.of(new Mutant.Edit("raft/Election", "int noSuchThing;", "int another;")));
        assertThatThrownBy(() -> MutatedSource.of(old))
                .hasMessageContaining("mutant of-yesterday is out of date: in raft/Election");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "seeds, raft, commits-older-terms-by-counting, commit-rule",
        "seeds, raft, removed-leader-goes-on, leader-has-vote",
        "seeds, raft, next-index-stays, members-catch-up",
        "seeds, raft, executes-again, exactly-once",
        "swarm, raft, leads-without-a-quorum, leader-has-followers",
        "swarm, pbft, timeout-does-not-double, patience-doubles",
        "swarm, pbft, reads-at-any-time, reads-are-up-to-date",
        "swarm, pbft, speaks-before-its-disk, remembers-promises",
        "swarm, pbft, commits-before-its-disk, node-failed",
        "swarm, pbft, joins-nobody, node-failed",
        "swarm, pbft, tentative-stays, node-failed",
        "swarm, swim, suspects-for-ever, node-failed",
        "swarm, swim, passes-nothing-on, views-converge",
        "seeds, anti-entropy, recovers-no-deletions, keeps-synced-data",
        "seeds, anti-entropy, sync-without-the-disk, keeps-synced-data",
        "swarm, rumor, somebody-is-never-chosen, everybody-hears",
        "swarm, rumor, never-loses-interest, node-failed",
        "swarm, broadcast, never-asks-for-what-is-missing, reaches-neighbours",
        "swarm, broadcast, takes-no-new-neighbours, has-neighbours",
        "swarm, gossipsub, ignores-idontwant, node-failed",
        "swarm, gossipsub, never-repeats-a-graft, links-are-mutual"
    })
    void aMutantIsFoundByTheCheckThatIsThereForIt(String strategy, String protocol, String name, String check)
            throws Exception {
        assertFoundBy(check, strategy, protocol, name);
    }

    /** A storm is slow to simulate. {@code StormCheckTest} covers the check. */
    @Tag("slow")
    @Tag("full")
    @Test
    void aStormIsFoundByItsCheck() throws Exception {
        assertFoundBy("no-storm", "swarm", "raft", "responds-to-every-acknowledgment");
    }

    private static void assertFoundBy(String check, String strategy, String protocol, String name) throws Exception {
        Species species = species(protocol);
        Mutant mutant = species.mutants().stream()
                .filter(some -> some.name().equals(name))
                .findFirst()
                .orElseThrow();
        Hunt hunt = new Hunt(Strategies.named(strategy), trees(species), FEW);
        try (MutantCompiler compiler = new MutantCompiler()) {
            assertThat(hunt.hunt(compiler.compile(mutant)).violation())
                    .isNotNull()
                    .extracting(Violation::invariant)
                    .isEqualTo(check);
        }
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"raft", "pbft", "swim", "anti-entropy", "rumor", "broadcast", "gossipsub"})
    void noCheckFailsOnACorrectProtocol(String protocol) {
        Hunt.Budget budget = new Hunt.Budget(SampleSize.scaled(12), 0, 0, SampleSize.firstSeed());
        assertThat(new Hunt(Strategies.named("swarm"), trees(species(protocol)), budget).alarms())
                .isEmpty();
    }

    @Tag("slow")
    @Tag("full")
    @ParameterizedTest
    @ValueSource(strings = {"sequence", "view", "digest"})
    void aReusedCertificateExposesAMissingComparison(String field) throws Exception {
        Mutant mutant = species("pbft").mutants().stream()
                .filter(some -> some.name().equals("certificate-of-any-" + field))
                .findFirst()
                .orElseThrow();
        try (MutantCompiler compiler = new MutantCompiler()) {
            Map<String, byte[]> mutated = compiler.compile(mutant);
            for (String behaviour : List.of("forged-certificates", "wrong-" + field + "s")) {
                assertThat(viewChanges(behaviour).hunt(mutated).violation())
                        .as(behaviour)
                        .extracting(Violation::invariant)
                        .isEqualTo("new-view-is-proved");
                assertThat(viewChanges(behaviour).alarms()).isEmpty();
            }
        }
    }

    /** Returns one run in which the first two primaries are isolated in turn. */
    private static Hunt viewChanges(String behaviour) {
        JsonNode scenario =
                ScenarioTree.parse("""
                protocol: pbft
                nodes: 4
                duration: 4s
                options: {authentication: SIGNATURES, viewChangeTimeout: 100ms, clients: {retryTimeout: 100ms}}
                workload: {openLoop: {rate: 10}}
                faults:
                  - byzantine: {node: 3, at: 0s, behaviour: BEHAVIOUR}
                  - isolate: {node: 0, at: 500ms, lasts: 700ms}
                  - isolate: {node: 1, at: 2s, lasts: 700ms}
                """.replace("BEHAVIOUR", behaviour)).toJson();
        return new Hunt(Strategies.named("seeds"), List.of(scenario), new Hunt.Budget(10, 60, 0));
    }

    @Test
    void aShrunkCapsuleThatFailsWithoutTheMutationIsReported() throws Exception {
        JsonNode broken = ScenarioTree.parse("{protocol: echo, options: {breakAfter: 1}, duration: 2s}")
                .toJson();
        Hunt hunt = new Hunt(Strategies.named("seeds"), List.of(broken), new Hunt.Budget(1, 60, 3));

        assertThat(hunt.hunt(Map.of()).falseAlarm()).startsWith("violation of answer-limit");
    }

    private static Species species(String protocol) {
        return Species.all().stream()
                .filter(some -> some.protocol().equals(protocol))
                .findFirst()
                .orElseThrow();
    }

    private static List<JsonNode> trees(Species species) {
        return species.habitats().stream().map(Habitat::tree).toList();
    }
}
