package dev.lockstep.explore.generate;

import static dev.lockstep.scenario.Verdicts.assertPassed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.explore.Pins;
import dev.lockstep.explore.hunt.Explorations;
import dev.lockstep.explore.hunt.HuntPlan;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scorecard.Contender;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.scorecard.ScorecardPlan;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A protocol that fails a check that it never claimed is given a setting that resolves it. */
class PresumedChecksTest {

    private static final String GARBAGE = "protocol: register\noptions: {correctReads: false}\n";

    @ParameterizedTest
    @ValueSource(strings = {"", "nodes: 2\ngroups: 2\nclients: 2"})
    void aStoreThatDeclaresNothingMustBeLinearizable(String cluster) {
        RunResult result = Runner.run(Scenario.fromYaml(GARBAGE + "duration: 2s\n" + cluster), 1);

        assertThat(result.violations())
                .singleElement()
                .asString()
                .contains("no order of the operations", "checks.linearizability=false", "Protocol.isLinearizable");
        assertPassed(Runner.run(
                Scenario.fromYaml(GARBAGE + "duration: 2s\nchecks: {linearizability: false}\n" + cluster), 1));
    }

    @Tag("full")
    @Test
    void explorationNamesTheSettingThatDisablesLinearizability() {
        assertThat(violations(GARBAGE)).isNotEmpty().allMatch(text -> text.contains("checks.linearizability=false"));
        assertThat(violations(GARBAGE, "checks.linearizability=false")).isEmpty();
    }

    @Tag("full")
    @Test
    void explorationNamesTheSettingThatDisablesRecovery() {
        String stuck = "protocol: register\nnodes: 1\noptions: {survivesRestart: false}";
        assertThat(violations(stuck)).anyMatch(text -> text.contains("--set checks.recovery=null"));
        assertThat(violations(stuck, "checks.recovery=null")).isEmpty();
    }

    @Tag("full")
    @Test
    void theSettingThatDisablesLivenessReachesEveryRun() {
        assertThat(Explorations.generate(plan("protocol: register", 40)))
                .anyMatch(scenario -> scenario.checks().liveness() != null);
        assertThat(Explorations.generate(plan("protocol: register", 40, "checks.liveness=null")))
                .allMatch(scenario -> scenario.checks().liveness() == null);
    }

    @Test
    void theScorecardDropsOnlyPresumedLinearizability() {
        ScorecardPlan plan = new ScorecardBuilder(List.of("register", "raft"))
                .environment(Scenario.fromYaml("{protocol: register, checks: {linearizability: false}}"))
                .build();

        assertThat(plan.contenders()).map(Contender::isLinearizable).containsExactly(false, true);
        assertThat(plan.notes()).noneMatch(note -> note.contains("checks"));
    }

    private static List<String> violations(String yaml, String... assignments) {
        return Explorations.run(plan(yaml, 6, assignments)).findings().stream()
                .map(finding -> finding.capsule().violation().detail())
                .toList();
    }

    private static HuntPlan plan(String yaml, int seeds, String... assignments) {
        ScenarioTree file = ScenarioTree.parse(yaml);
        Scenario scenario = file.with(List.of(assignments)).bind();
        return Explorations.plan(
                scenario, Pins.ofFile(file, scenario, List.of(assignments)), StrategyName.SWARM, seeds);
    }
}
