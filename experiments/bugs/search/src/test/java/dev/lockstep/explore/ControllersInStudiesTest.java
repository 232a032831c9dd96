package dev.lockstep.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.control.ControllerConfig;
import dev.lockstep.explore.hunt.StrategyName;
import dev.lockstep.sampling.SampleSize;
import dev.lockstep.saturation.SaturationPlan;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scorecard.ScorecardBuilder;
import dev.lockstep.sweep.Seeds;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ControllersInStudiesTest {

    private static final String ADAPTIVE = "controllers=[{adaptiveLoad: {every: 30m}}]";

    private static Scenario raft(String... assignments) {
        Scenario plain = Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 1h, workload: {openLoop: {rate: 9}}}");
        return ScenarioTree.of(plain).with(List.of(assignments)).bind();
    }

    @Tag("ci")
    @ParameterizedTest
    @EnumSource(names = {"SWARM", "PRIORITIES", "GUIDED"})
    void everyGeneratedRunHasTheControllerWithAWindowThatFits(StrategyName name) {
        Scenario base = raft(ADAPTIVE);
        Strategy strategy = name.on(base, new Pins(List.of(ADAPTIVE)));

        for (long seed = 1; seed <= 8; seed++) {
            Scenario run = strategy.scenario(seed);

            assertThat(run.duration()).isLessThan(base.duration());
            assertThat(run.controllers()).singleElement().isInstanceOf(ControllerConfig.AdaptiveLoad.class);
            assertThat(run.controllers().get(0).every())
                    .as("four windows end within the run of seed %d", seed)
                    .isPositive()
                    .isLessThanOrEqualTo(run.duration().dividedBy(4));
        }
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void aCustomControllerMayScaleTheLoadOfEveryGeneratedRun() {
        Scenario base = raft().toBuilder()
                .controller(ControllerConfig.custom(Duration.ofSeconds(1), (window, controls) -> {
                    controls.setLoadFactor(0.1);
                }))
                .build();
        Strategy strategy = StrategyName.SWARM.on(base, new Pins(List.of("nodes=3")));

        for (long seed : SampleSize.seeds(5)) {
            assertThat(Runner.run(strategy.scenario(seed), seed).decisions())
                    .isNotEmpty()
                    .allMatch(decision -> decision.failure() == null);
        }
    }

    @Test
    void aSaturationSearchRejectsAControllerThatSetsTheLoad() {
        assertThatThrownBy(() ->
                        new SaturationPlan(raft(ADAPTIVE), Seeds.range(1, 2), List.of("succeeded>=95%"), 0.1, 1e6))
                .hasMessageContaining("must not contain adaptiveLoad");
    }

    @Test
    void theScorecardStatesThatItOmitsControllers() {
        assertThat(new ScorecardBuilder(List.of("raft", "pbft"))
                        .environment(raft(ADAPTIVE, "nodes=4"))
                        .build()
                        .notes())
                .contains("the scorecard does not use the scenario's controllers");
    }
}
