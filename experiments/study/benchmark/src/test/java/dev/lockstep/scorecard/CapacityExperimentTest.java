package dev.lockstep.scorecard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.common.base.Splitter;
import dev.lockstep.scenario.FastCluster;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Seeds;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CapacityExperimentTest {

    /** The leader receives, applies and answers each operation in 11.07 us. */
    private static final double CPU_LIMIT = 1e6 / 11.07;

    /** With the short delay, throughput dips on its way to the peak. With the long one, a run has only a few large batches. */
    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"250us, 1", "250us, 3", "5ms, 1"})
    void raftPeaksAtTheLimitOfItsLeadersCpu(String delay, long seed) {
        ScorecardPlan plan = new ScorecardBuilder(List.of("raft", "pbft"))
                .environment(Scenario.fromYaml("""
                        protocol: raft
                        nodes: 4
                        clients: 4
                        network: {topology: {mesh: {delay: %s}}, congestionControl: NONE}
                        workload: {openLoop: {rate: 100}}
                        """.formatted(delay) + FastCluster.MACHINES))
                .sizes(List.of(4))
                // the first seed of the plan would also run a costly crash
                .seeds(Seeds.range(0, 2))
                .build();
        Trial trial = new Trial(plan.contenders().get(0), seed);

        CapacityExperiment.run(plan, trial);

        assertThat(trial.values.get(Criterion.THROUGHPUT).value()).isCloseTo(CPU_LIMIT, withinPercentage(3));
    }

    /**
     * An operation takes 1 ms of one replica's CPU. Each write has a key of its own, so every replica stores it, and the cluster
     * serves no more than one replica would.
     */
    @Tag("ci")
    @ParameterizedTest
    @CsvSource({"gossip, 1s", "gossip, 4s", "anti-entropy, 1s"})
    void gossipPaysForEachWriteOnEveryReplica(String protocol, String period) {
        ScorecardPlan plan = new ScorecardBuilder(List.of(protocol, "raft"))
                .environment(Scenario.fromYaml("""
                        protocol: %s
                        options: {period: %s}
                        nodes: 5
                        clients: 5
                        costs: {apply: 1ms}
                        workload: {openLoop: {rate: 100, operations: {readShare: 0, keys: {count: 1000000}}}}
                        """.formatted(protocol, period)))
                .sizes(List.of(5))
                .seeds(Seeds.range(0, 2))
                .build();
        Trial trial = new Trial(plan.contenders().get(0), 1);

        CapacityExperiment.run(plan, trial);

        assertThat(trial.values.get(Criterion.THROUGHPUT).value()).isCloseTo(1000, withinPercentage(5));
    }

    @ParameterizedTest
    @CsvSource({
        "10, false, true",
        "10 20 40, false, true",
        "70 64 74, false, false",
        "90 80 89, false, false",
        "80 88 89, true, false",
        "90 80 60, true, false",
        "100 107 100 107, false, false",
        "100 107 100 107 100, true, false"
    })
    void aDipNeitherEndsTheSearchNorMakesALowerBound(String curve, boolean hasPeaked, boolean isStillGrowing) {
        List<String> rates = Splitter.on(' ').splitToList(curve);
        List<CapacityExperiment.Step> steps = IntStream.range(0, rates.size())
                .mapToObj(index -> new CapacityExperiment.Step(1 << index, Double.parseDouble(rates.get(index)), 1, 1))
                .toList();

        assertThat(CapacityExperiment.hasPeaked(steps)).isEqualTo(hasPeaked);
        assertThat(CapacityExperiment.isStillGrowing(steps)).isEqualTo(isStillGrowing);
    }
}
