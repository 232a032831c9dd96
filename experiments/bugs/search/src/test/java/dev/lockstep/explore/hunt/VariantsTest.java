package dev.lockstep.explore.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.coverage.CoverageSummary;
import dev.lockstep.data.RecordCopy;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.store.Capsule;
import dev.lockstep.store.LogContext;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VariantsTest {

    private static final Capsule FAILURE = Capsule.of(
            Runner.prepare(Scenario.builder("register").build(), 1),
            new Violation("agreement", "replicas differ", 1, 1, 0));
    private static final CoverageSummary COVERAGE = RecordCopy.with(
            CoverageSummary.EMPTY,
            "logKinds",
            Map.of("elected", 400L, "synced", 400L, "restarted", 300L, "truncated", 9L, "restored", 70L));

    private final Variants variants = new Variants();

    @Test
    void aRareLineMakesAVariantAndACommonOneDoesNot() {
        assertThat(add("elected", "synced")).isTrue();
        assertThat(add("restarted", "elected", "synced")).isFalse();
        assertThat(add("elected", "truncated", "synced")).isTrue();
        assertThat(add("restarted", "elected", "truncated", "synced")).isFalse();
        assertThat(variants.findings()).extracting(Finding::times).containsExactly(2L, 2L);
    }

    @Test
    void eachFurtherVariantNeedsARarerLine() {
        add("elected", "synced");
        add("elected", "truncated", "synced");
        assertThat(add("elected", "restored", "synced")).isFalse();
    }

    @Test
    void aFailureAfterQuiteDifferentLinesIsAVariantEvenIfTheyAreCommon() {
        add("restarted");
        assertThat(add("elected", "synced")).isTrue();
    }

    @Test
    void aVariantMayNotShrinkIntoAnother() {
        add("elected", "truncated", "synced");
        add("elected", "synced");
        Hunt hunt = new Hunt(2, 0, 0, 0, 0, false, variants.findings(), null, Hunt.unrecorded(2, 2), COVERAGE);

        assertThat(hunt.findings())
                .extracting(finding ->
                        Variants.distinguished(finding.capsule(), hunt).log())
                .extracting(log -> List.of(log.accepts(List.of("truncated")), log.accepts(List.of("synced"))))
                .containsExactly(List.of(true, false), List.of(false, true));
    }

    private boolean add(String... kinds) {
        Capsule failure = FAILURE.withLog(new LogContext(List.of(kinds), List.of(), List.of()));
        return variants.add(new Finding(failure, 1, 0, 1), failure, COVERAGE);
    }
}
