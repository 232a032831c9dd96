package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.sweep.Measured;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("full")
class LargeClusterTest {

    private static final int NODES = 19;

    @Test
    void everyKeyIsReadBackInFarFewerAgreementsThanKeys() {
        ScorecardPlan plan = new ScorecardBuilder(List.of("pbft", "raft"))
                .environment(ScorecardBuilder.defaultEnvironment().toBuilder()
                        .nodes(NODES)
                        .build())
                .build();
        Trial trial = new Trial(plan.contenders().get(0), 1);
        FaultExperiment.run(plan, trial, Disruption.LEADER_CRASH);

        assertThat(trial.values).containsEntry(Criterion.LOST_WRITES.under(Disruption.LEADER_CRASH), Measured.of(0));
        double operationsOfLoad =
                plan.faultRate(trial.contender) * plan.schedule().loadSeconds();
        // reading back one key at a time would add half as many agreements again
        assertThat((double) trial.runs.get(0).result().events()).isLessThan(1.1 * operationsOfLoad * 2 * NODES * NODES);
    }
}
