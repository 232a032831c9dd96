package dev.lockstep.explore.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sampling.SeedSearch;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.store.Capsule;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConsequencesTest {

    @Tag("ci")
    @Test
    void aLostEntryGoesOnToViolateOtherInvariantsOfTheSameCheck() {
        Scenario scenario = Scenario.fromYaml("""
                name: membership
                protocol: raft
                nodes: 4
                options: {membership: {ownTermFirst: false}}
                workload: {openLoop: {rate: 10}}
                randomAdministration: {actions: 50}
                faults:
                  - isolate: {node: leader, at: 3s, lasts: 3s, every: 5s, times: 3}
                  - dropMessages: {type: AppendEntries, to: 2, at: 3s, lasts: 15s}
                duration: 40s
                """ + FastCluster.YAML);
        Capsule failure = SeedSearch.firstFrom(
                        81,
                        "a violation",
                        seed -> Runner.prepare(scenario, seed)
                                .findViolation(ProgressListener.NONE)
                                .map(first -> Capsule.of(Runner.prepare(scenario, seed), first)),
                        Optional::isPresent)
                .orElseThrow();

        assertThat(Consequences.of(failure, ProgressListener.NONE))
                .map(FailureShape::check)
                .contains("leader-completeness", "committed-stays");
    }
}
