package dev.lockstep.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.util.List;
import org.junit.jupiter.api.Test;

class PresetPinsTest {

    @Test
    void anAssignedPresetPinsWhatItWouldInAFile() {
        ScenarioTree raft = ScenarioTree.of(Scenario.builder("raft").build());
        List<String> assignments = List.of("preset=etcd", "rtt=10ms");
        ScenarioTree file = ScenarioTree.parse("{preset: etcd, rtt: 10ms}");

        Pins pins = Pins.of(raft.with(assignments).bind(), assignments);

        assertThat(pins).isEqualTo(Pins.ofFile(file, file.bind(), List.of()));
        assertThat(pins.has("options.persistence")).isTrue();
    }
}
