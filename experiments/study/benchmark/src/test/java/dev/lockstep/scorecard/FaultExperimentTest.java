package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Measured;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultExperimentTest {

    @Tag("ci")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes: 9, clients: 2",
                "nodes: 9, clients: 2, network: {topology: {regions: {names: [us-east-1],"
                        + " placement: {3..10: us-west-2}}}}",
                "nodes: 9, clients: 2, network: {topology: {regions: {names: [us-east-1, us-west-2],"
                        + " placement: {0..7: us-west-2}}}}",
                "nodes: 5, clients: 2, network: {topology: {regions: {names: [us-east-1, us-west-2]}}}",
                "nodes: 5, clients: 16, network: {topology: {regions: {names: [us-east-1, us-west-2]}}}"
            })
    void theStoresServeEveryClientWithoutAMajority(String fields) {
        ScorecardPlan plan = new ScorecardBuilder(List.of("gossip", "anti-entropy"))
                .environment(Scenario.fromYaml("{protocol: gossip, workload: {openLoop: {rate: 10}}, " + fields + "}"))
                .build();
        for (Contender contender : plan.contenders()) {
            Trial trial = new Trial(contender, 1);
            FaultExperiment.run(plan, trial, Disruption.MAJORITY_PARTITION);

            assertThat(trial.values)
                    .containsEntry(Criterion.SERVED.under(Disruption.MAJORITY_PARTITION), Measured.of(1));
        }
    }
}
