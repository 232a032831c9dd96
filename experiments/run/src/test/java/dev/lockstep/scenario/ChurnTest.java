package dev.lockstep.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.data.DurationDistribution;
import dev.lockstep.fault.Fault;
import dev.lockstep.fault.FaultPlan;
import dev.lockstep.gossip.swim.MembershipChange.Join;
import dev.lockstep.host.DiskFate;
import java.time.Duration;
import java.util.List;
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

    @Test
    void revisionSevenKeepsItsPauses() {
        assertThat(faults("runtimeRevision: 7, nodes: 1000, pauses: {every: {exponential: {mean: 100s}}, lasts: 10ms}"))
                .hasSize(289);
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
        FaultPlan crashes = RunPlan.of(scenario, 1).faults();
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
        return RunPlan.of(swim(fields), 1).faults().faults();
    }

    private static Scenario swim(String fields) {
        return Scenario.fromYaml("{protocol: swim, duration: 10s, " + fields + "}");
    }
}
