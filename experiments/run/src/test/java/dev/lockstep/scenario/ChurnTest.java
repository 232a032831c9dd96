package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.fault.NodeFault;
import dev.lockstep.gossip.swim.MembershipChange.Join;
import dev.lockstep.host.DiskFate;
import dev.lockstep.random.Mix;
import dev.lockstep.scenario.faults.RenewalTimes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ChurnTest {

    /** Each mean is 100 s. The tolerance is about four standard deviations, which one seed in 10,000 exceeds. */
    @ParameterizedTest
    @ValueSource(strings = {"100s", "{exponential: {mean: 100s}}", "{weibull: {scale: 50s, shape: 0.5}}"})
    void theStartOfARunHasTheLongRunRate(String every) {
        for (String field : List.of("pauses", "churn")) {
            assertThat(faults("nodes: 10000, " + field + ": {lasts: 10ms, every: " + every + "}")
                            .size())
                    .isCloseTo(1000, withinPercentage(18));
        }
    }

    /** Each mean is 10 s. A first gap is below t with the probability E[min(X, t)] / 10 s. The tolerance is over four deviations. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{pareto: {scale: 909ms, shape: 1.1}}",
                "{logNormal: {median: 651ms, p90: 13020ms}}",
                "{weibull: {scale: 83333us, shape: 0.2}}",
                "{gamma: {scale: 20s, shape: 0.5}}",
                "{uniform: {min: 5s, max: 15s}}",
                "{normal: {mean: 0s, standardDeviation: 25066ms}}",
                "{empirical: {samples: [1s, 1s, 28s]}}",
                "{quantiles: [{probability: 0.99999, value: 5s}, {probability: 1, value: 1000000s}]}",
                "{mixture: [{weight: 99999, of: 5s}, {weight: 1, of: 500000s}]}",
                "{mixture: [{weight: 1, of: {pareto: {scale: 909ms, shape: 1.1}}},"
                        + " {weight: 1, of: {normal: {mean: 0s, standardDeviation: 25066ms}}}]}"
            })
    void everyDistributionBeginsAtTheRateOfItsMean(String every) {
        Churn churn = Objects.requireNonNull(
                swim("churn: {lasts: 10s, every: " + every + "}").churn());
        RenewalTimes gaps = RenewalTimes.of(churn.every().nanos());
        long early = LongStream.range(0, 20_000)
                .filter(node -> gaps.residual(Mix.mix(1, node)) < 2e9)
                .count();
        double expected = LongStream.range(0, 20_000)
                .mapToDouble(i -> Math.min(2e9, gaps.sample(Mix.mix(2, i))) / 10e9)
                .sum();

        assertThat((double) early).isCloseTo(expected, withinPercentage(15));
        assertThat(gaps.mean()).isCloseTo(10e9, withinPercentage(0.5));
    }

    /** Half of the sessions are shorter than 4 s. */
    @ParameterizedTest
    @ValueSource(strings = {"churn", "pauses"})
    void anInfiniteMeanBeginsANewSession(String field) {
        assertThat(faults("nodes: 2000, " + field + ": {every: {pareto: {scale: 1s, shape: 0.5}}, lasts: 10s}"))
                .filteredOn(fault -> fault.at().toMillis() < 4000)
                .hasSizeBetween(910, 1090);
    }

    @Test
    void theNodesMayBeAList() {
        Scenario scenario = swim("nodes: 10, churn: {nodes: [1, 4..6, 5], every: 2s, lasts: 1s}");
        List<Fault> crashes = scenario.resolve(1).faults().faults();
        Churn inJava = Churn.of(
                "[1, 4..6]",
                DurationDistribution.constant(Duration.ofSeconds(2)),
                DurationDistribution.constant(Duration.ofSeconds(1)));

        assertThat(crashes.stream().map(crash -> crash.targets().get(0).id()).distinct())
                .containsExactlyInAnyOrder(1, 4, 5, 6);
        assertThat(Scenario.fromYaml(scenario.toYaml())).isEqualTo(scenario);
        assertThat(scenario.toBuilder()
                        .churn(inJava)
                        .build()
                        .resolve(1)
                        .faults()
                        .faults())
                .isEqualTo(crashes);
        assertThat(scenario.toBuilder()
                        .set("churn.nodes", "[1, 4..6, 5]")
                        .build()
                        .churn())
                .isEqualTo(scenario.churn());
    }

    @Test
    void aRunMeasuresItsChurn() {
        RunResult steady =
                Runner.run(swim("nodes: 8, churn: {nodes: 50%, every: 1s, lasts: 1s, from: 1s, until: 9s}"), 1);

        // a node that is down at the start crashes once more
        assertThat(steady.measures().get("churnCrashes")).isIn(16L, 17L, 18L, 19L, 20L);
        assertThat(steady.measures()).containsEntry("churnDownShare", 0.5);
    }

    /** Each downtime has a mean of 20 s. The tolerance is over four deviations. */
    @ParameterizedTest
    @ValueSource(strings = {"20s", "{exponential: {mean: 20s}}", "{pareto: {scale: 4s, shape: 1.25}}"})
    void theLongRunShareOfNodesIsDownAtEveryInstant(String lasts) {
        List<Fault> crashes = faults("nodes: 3000, churn: {every: 10s, from: 1s, lasts: " + lasts + "}");

        for (Duration time : List.of(Duration.ofSeconds(1), Duration.ofSeconds(4), Duration.ofSeconds(9))) {
            assertThat(crashes)
                    .filteredOn(crash -> crash.at().compareTo(time) <= 0
                            && crash.at()
                                            .plus(((NodeFault.Crash) crash).restartAfter())
                                            .compareTo(time)
                                    > 0)
                    .hasSizeBetween(1890, 2110);
        }
    }

    @Test
    void aLargerShareAddsNodesAndMovesNoCrash() {
        String fields = "nodes: 20, churn: {every: 2s, lasts: {exponential: {mean: 1s}}, nodes: %d%%}";
        List<Fault> few = faults(fields.formatted(30));

        assertThat(faults(fields.formatted(0))).isEmpty();
        assertThat(few.stream().map(Fault::targets).distinct()).hasSize(6);
        assertThat(faults(fields.formatted(60))).hasSizeGreaterThan(few.size()).containsAll(few);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft | all",
                "pbft | 1..2",
                "rumor | 2 nodes",
                "raft, groups: 2, machines: {count: 4} | 50% of machines"
            })
    void churnIsTheSameRunAsItsCrashesAndStaysWithinItsPeriod(String system, String nodes) {
        DurationDistribution second = DurationDistribution.exponential(Duration.ofSeconds(1));
        Scenario scenario = Scenario.fromYaml("{protocol: " + system
                        + ", nodes: 6, clients: 2, duration: 8s, workload: {openLoop: {rate: 5}}}")
                .toBuilder()
                .churn(Churn.of(nodes, second, second)
                        .withDisk(DiskFate.LOSE_UNSYNCED)
                        .between(Duration.ofSeconds(2), Duration.ofSeconds(6)))
                .build();
        FaultPlan crashes = scenario.resolve(1).faults();
        RunResult result = Runner.run(Scenario.fromYaml(scenario.toYaml()), 1);

        assertThat(result.faults())
                .isNotEmpty()
                .allMatch(crash -> crash.hadEffect() && crash.fromSeconds() >= 2 && crash.untilSeconds() <= 6);
        assertThat(Runner.run(scenario.toBuilder().churn(null).faults(crashes).build(), 1)
                        .fingerprint())
                .isEqualTo(result.fingerprint());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "every: 0s | must generate at most 100000",
                "every: 1s, nodes: leader | churn.nodes=leader must not be a role",
                "every: 1s, nodes: [1, leader] | must not be a role",
                "every: 1s, nodes: [1, 9999] | churn.nodes=9999",
                "every: 1s, nodes: 130% | churn.nodes=130% must be a share",
                "every: 1s, nodes: 5..500 | churn.nodes=5..500 must be a range within",
                "every: 1s, from: 10s | churn.from=10s must be before the end",
                "every: 1s, from: 2s, until: 1s | until=1s must be after from=2s"
            })
    void invalidChurnIsRejectedBeforeTheRun(String fields, String message) {
        assertThatThrownBy(() -> swim("nodes: 100, churn: {lasts: 1ms, " + fields + "}"))
                .hasMessageContaining(message);
    }

    @Test
    void aRangeOfNodesJoins() {
        String fields = "nodes: 5, clients: 1, administration: [{at: 1s, action: {join: {node: %s, contact: 0}}}]";

        assertThat(swim(fields.formatted("2..4")).administration())
                .extracting(ScheduledAction::action)
                .containsExactly(new Join(2, 0), new Join(3, 0), new Join(4, 0));
        assertThatThrownBy(() -> swim(fields.formatted("4..2")))
                .hasMessageContaining("administration[0].action: node=4..2");
    }

    private static List<Fault> faults(String fields) {
        return swim(fields).resolve(1).faults().faults();
    }

    private static Scenario swim(String fields) {
        return Scenario.fromYaml("{protocol: swim, duration: 10s, " + fields + "}");
    }
}
