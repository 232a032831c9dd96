package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.store.ScenarioIdentity;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventLimitTest {
    private static final Scenario AUTOMATIC = Scenario.builder("raft").build();
    private static final Scenario BILLION =
            AUTOMATIC.toBuilder().eventLimit(1_000_000_000).build();

    @Test
    void theFormerDefaultDiffersFromAutoInFilesAndAssignments() {
        assertThat(AUTOMATIC).isNotEqualTo(BILLION);
        assertThat(Scenario.fromYaml(AUTOMATIC.toYaml()).hasSetEventLimit()).isFalse();
        assertThat(Scenario.fromYaml(BILLION.toYaml()).hasSetEventLimit()).isTrue();
        assertThat(ScenarioTree.of(BILLION).with(List.of("eventLimit=auto")).bind())
                .isEqualTo(AUTOMATIC);
        assertThat(ScenarioTree.of(AUTOMATIC)
                        .with(List.of("eventLimit=1000000000"))
                        .bind())
                .isEqualTo(BILLION);
    }

    @Test
    void aScenarioThatAnEarlierVersionStoredIsStillTheSame() {
        assertThat(ScenarioIdentity.acrossVersions(ScenarioTree.of(BILLION).toJson()))
                .isEqualTo(ScenarioIdentity.acrossVersions(
                        ScenarioTree.of(AUTOMATIC).toJson()));
    }
}
