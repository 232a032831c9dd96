package dev.lockstep.study.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LogContext;
import dev.lockstep.study.explore.HuntReport.Prey;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FailureGroupsTest {

    @Test
    void aFailureJoinsTheOneThatItsRunGoesOnToShow() {
        List<Prey> failures = List.of(
                failure(1, "agreement", List.of(), List.of()),
                failure(2, "progress", List.of(), List.of()),
                failure(3, "election", List.of(), List.of()));

        FailureGroups groups = FailureGroups.of(
                failures, one -> one.seed() == 3 ? Set.of(new FailureShape("agreement", "")) : Set.of());

        assertThat(groups.groups()).hasSize(2);
        assertThat(groups.lines()).hasSize(3).endsWith("  seed 1: agreement", "  seed 3: election");
    }

    @Test
    void variantsAreOneSymptomAndShowWhatDistinguishesThem() {
        List<Prey> failures = List.of(
                failure(1, "agreement", List.of("truncated"), List.of()),
                failure(2, "agreement", List.of(), List.of("truncated")));

        assertThat(FailureGroups.of(failures, one -> Set.of()).lines())
                .hasSize(3)
                .endsWith("  seed 1: agreement, after \"truncated\"", "  seed 2: agreement, without \"truncated\"");
    }

    private static Prey failure(long seed, String check, List<String> present, List<String> absent) {
        Capsule capsule = Capsule.of(
                        Runner.prepare(Scenario.builder("raft").build(), seed), new Violation(check, "broken", 1, 1, 0))
                .withLog(new LogContext(present, present, absent));
        return new Prey(seed, seed, 0, 1, 0, capsule, Path.of("capsule-" + seed), null);
    }
}
