package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.scenario.progress.RunCost;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.SweepRun;
import dev.lockstep.workload.Arrivals;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScorecardLoadTest {

    private static final int PBFT = 0;
    private static final int GOSSIP = 1;

    private static ScorecardPlan plan(Scenario environment) {
        return new ScorecardBuilder(List.of("pbft", "gossip"))
                .environment(environment)
                .build();
    }

    private static ScorecardPlan plan(String assignments) {
        return plan(ScenarioTree.of(ScorecardBuilder.defaultEnvironment())
                .with(List.of(assignments.split(" ")))
                .bind());
    }

    private static double measure(ScorecardPlan plan, int column, long seed, Disruption fault, Criterion row) {
        Trial trial = new Trial(plan.contenders().get(column), seed);
        FaultExperiment.run(plan, trial, fault);
        return value(trial, row.under(fault));
    }

    private static double value(Trial trial, Criterion row) {
        Measured value = trial.values.get(row);
        return Objects.requireNonNull(value, String.valueOf(trial.absent.get(row)))
                .value();
    }

    @ParameterizedTest
    @CsvSource({
        "nodes=5, 500, 100, 100",
        "nodes=100, 5, 5, 100",
        "nodes=400, 5, 5, 100",
        "nodes=100 workload.openLoop.operations.readShare=0.9, 5, 5, 100",
        "nodes=100 workload.openLoop.rate=500, 500, 100, 100",
        "nodes=100 workload.openLoop.rate=2, 2, 2, 2"
    })
    void onlyADefaultRateFollowsTheSizeAndACheapProtocolKeepsItsFaultLoad(
            String assignments, double shared, double ofPbft, double ofGossip) {
        ScorecardPlan plan = plan(assignments);

        assertThat(plan.rate()).isEqualTo(shared);
        assertThat(plan.contenders()).map(plan::faultRate).containsExactly(ofPbft, ofGossip);
    }

    @Test
    void aScenarioWithoutAWorkloadIsLoweredInTheSameWay() {
        ScorecardPlan plan = plan(Scenario.builder("raft").nodes(400).build());

        assertThat(plan.rate()).isEqualTo(5);
        assertThat(plan.contenders()).map(plan::faultRate).containsExactly(5.0, 100.0);
    }

    @Test
    void aLoweredLoadKeepsTheFieldsThatAreSet() {
        ScorecardPlan plan =
                plan("nodes=100 workload.openLoop.arrivals=POISSON workload.openLoop.operations.readShare=0.9");

        assertThat(plan.load().arrivals()).isEqualTo(Arrivals.POISSON);
        assertThat(plan.load().operations())
                .isEqualTo(plan("nodes=5").load().operations().withReadShare(0.9));
        assertThat(plan("nodes=100").load().arrivals()).isEqualTo(Arrivals.CONSTANT);
    }

    @Test
    @Tag("full")
    void aLightLoadMeasuresRecoveryAndGivesTheLeaderAValueToForge() {
        ScorecardPlan plan = plan("nodes=22 workload.openLoop.rate=5");

        // the timeout of the view change
        assertThat(measure(plan, PBFT, 1, Disruption.LEADER_CRASH, Criterion.RECOVERY))
                .isBetween(1.0, 1.1);
        assertThat(measure(plan, PBFT, 1, Disruption.BYZANTINE_LEADER, Criterion.FORGED_READS))
                .isZero();
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({"0, 5", "0, 22", "1, 5"})
    void thePlannedWorkOfASearchIsWithinAFactorOfThreeOfItsCounts(int column, int nodes) {
        ScorecardPlan plan = plan("nodes=" + nodes);
        Trial trial = new Trial(plan.contenders().get(column), 2);
        CapacityExperiment.run(plan, trial);

        double roundTrips = trial.runs.stream()
                .map(SweepRun::result)
                .mapToDouble(run -> run.events() / 2.0
                        + RunCost.ofBatches(
                                trial.contender.scenario(),
                                nodes,
                                run.operations().succeeded(),
                                0))
                .sum();
        assertThat(CapacityExperiment.cost(plan, trial.contender, 2) / roundTrips)
                .isBetween(1 / 3.0, 3.0);
    }

    @ParameterizedTest
    @Tag("full")
    @CsvSource({"PACKET_LOSS, 150", "BYZANTINE_LEADER, 175"})
    void aLightLoadBatchesItsReadBackAndAddsReadsOnlyDuringTheFault(Disruption fault, int agreements) {
        ScorecardPlan plan = plan("nodes=22 workload.openLoop.rate=5");
        Trial trial = new Trial(plan.contenders().get(PBFT), 1);
        FaultExperiment.run(plan, trial, fault);

        // 115 operations, a full pipeline of 16 for some 55 keys, and 28 added reads under forgery
        assertThat(trial.lastRun().result().events() / (2 * 22 * 22)).isLessThan(agreements);
        assertThat(trial.absent).isEmpty();
        assertThat(value(trial, Criterion.RECOVERY.under(fault))).isZero();
    }

    @Test
    @Tag("full")
    void aLargeGossipClusterShowsItsLostWritesAndStaleReads() {
        ScorecardPlan plan = plan("nodes=100");
        Trial steady = new Trial(plan.contenders().get(GOSSIP), 1);
        SteadyExperiment.run(plan, steady);

        assertThat(value(steady, Criterion.STALE_READS)).isGreaterThan(0.14);
        assertThat(steady.caveats.get(Criterion.LATENCY_P99))
                .singleElement()
                .asString()
                .contains("50 requests");
        assertThat(steady.caveats.get(Criterion.MESSAGES))
                .singleElement()
                .asString()
                .contains("background work");
        assertThat(LongStream.of(2, 3))
                .anyMatch(seed -> measure(plan, GOSSIP, seed, Disruption.LEADER_CRASH, Criterion.LOST_WRITES) > 0);
    }
}
