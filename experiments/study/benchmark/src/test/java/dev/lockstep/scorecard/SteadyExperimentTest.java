package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.sweep.Measured;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SteadyExperimentTest {

    private static ScorecardPlan plan(String fields) {
        return new ScorecardBuilder(List.of("pbft", "raft"))
                .environment(ScenarioTree.parse(
                                "{protocol: raft, nodes: 4, clients: 4, workload: {openLoop: {rate: 10, arrivals: CONSTANT}}, "
                                        + fields + "}")
                        .bind())
                .build();
    }

    private static Trial steady(ScorecardPlan plan, int column) {
        Trial trial = new Trial(plan.contenders().get(column), 1);
        SteadyExperiment.run(plan, trial);
        return trial;
    }

    private static double pbftMedian(String regions) {
        return Objects.requireNonNull(steady(plan("network: {topology: {regions: {names: [" + regions + "]}}}"), 0)
                        .values
                        .get(Criterion.LATENCY_P50))
                .value();
    }

    @Tag("ci")
    @Test
    void theOrderOfTheRegionsDoesNotDecideTheLatency() {
        assertThat(pbftMedian("us-east-1, us-west-2, eu-west-1, ap-southeast-2"))
                .isCloseTo(pbftMedian("ap-southeast-2, eu-west-1, us-west-2, us-east-1"), withinPercentage(5));
    }

    @Tag("ci")
    @Test
    void theLatencyOfAnElectedLeaderDependsOnItsRegion() {
        Trial trial = steady(plan("network: {topology: {regions: {names: [us-east-1, us-west-2]}}}"), 1);
        Measured median = Objects.requireNonNull(trial.values.get(Criterion.LATENCY_P50));

        assertThat(median.dependsOnLeader()).isTrue();
    }

    @Test
    void aShortAndALongRunHaveTheSameCosts() {
        ScorecardPlan plan = plan("name: idle");
        Trial trial = steady(plan, 1);
        SteadyExperiment.scale(plan, trial, trial.contender.scenario());

        assertThat(trial.values.get(Criterion.MESSAGES.at(4)).value())
                .isCloseTo(trial.values.get(Criterion.MESSAGES).value(), withinPercentage(10));
    }

    @Tag("ci")
    @Test
    void theLatencyOfAnOverloadedProtocolIsALowerBound() {
        // receiving the ten requests of a second takes 1.5 s
        Trial trial = steady(plan("costs: {receiveMessage: 150ms}"), 0);

        assertThat(trial.values.get(Criterion.LATENCY_P99).isLowerBound()).isTrue();
    }
}
