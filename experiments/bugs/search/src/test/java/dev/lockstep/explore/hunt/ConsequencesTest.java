package dev.lockstep.explore.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sampling.PremiseSearch;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.shrink.FailureShape;
import dev.lockstep.store.Capsule;
import java.util.List;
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
        List<String> checks = PremiseSearch.firstFrom(
                81,
                "the run violates a further invariant",
                seed -> checksOf(scenario, seed),
                found -> found.size() > 1);

        assertThat(checks).contains("leader-completeness", "committed-stays");
    }

    private static List<String> checksOf(Scenario scenario, long seed) {
        return Runner.prepare(scenario, seed).findViolation(ProgressListener.NONE).stream()
                .map(first -> Capsule.of(Runner.prepare(scenario, seed), first))
                .flatMap(failure -> Consequences.of(failure, ProgressListener.NONE).stream())
                .map(FailureShape::check)
                .toList();
    }
}
