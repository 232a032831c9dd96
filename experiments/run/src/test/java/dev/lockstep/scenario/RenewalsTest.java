package dev.lockstep.scenario;

import static dev.lockstep.scenario.Verdicts.assertPassedExcept;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.workload.Workloads;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenewalsTest {

    /** Renewals are due shortly after 1, 3, 5 s and so on. */
    private static final String ONE_HOLDER = """
            protocol: raft
            nodes: 1
            clients: 1
            duration: 30s
            workload: {renewals: {period: 2s, deadline: 5s}}
            """;

    @ParameterizedTest
    @ValueSource(strings = {"raft, nodes: 3", "pbft, nodes: 4", "raft, nodes: 6, groups: 2"})
    void aHealthyClusterLosesNoLease(String cluster) {
        RunResult result = run("{protocol: " + cluster + ", clients: 2, duration: 20s, workload: {renewals: {}}}");

        assertThat(result.operations().succeeded()).isEqualTo(10 + 9);
        assertThat(metric(result, "leaseExpiries")).isZero();
        assertThat(metric(result, "longestRenewalSeconds")).isLessThan(1);
    }

    @Test
    void anOutageWithinTheDeadlineIsTheClosestCall() {
        RunResult result = run(ONE_HOLDER + "faults: [{pause: {node: 0, at: 4s, lasts: 5s}}]");

        assertThat(metric(result, "leaseExpiries")).isZero();
        assertThat(metric(result, "longestRenewalSeconds")).isBetween(3.7, 4.0);
    }

    @Test
    void eachLongOutageIsOneExpiry() {
        RunResult result = run(ONE_HOLDER + """
                faults:
                  - pause: {node: 0, at: 2s, lasts: 13s}
                  - pause: {node: 0, at: 18s, lasts: 9s}
                """);

        assertThat(metric(result, "leaseExpiries")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anExpiryThatIsOpenAtTheEndCountsWhetherTheServerOrTheHolderIsDown(int node) {
        RunResult result = run(ONE_HOLDER + "faults: [{crash: {node: " + node + ", at: 20s}}]", "progress");

        assertThat(metric(result, "leaseExpiries")).isEqualTo(1);
        assertThat(result.lowerBounds()).contains("longestRenewalSeconds");
        assertThat(result.measures().get("longestRenewalSeconds").doubleValue()).isBetween(8.5, 9.0);
    }

    @Test
    void aRestartedHolderRenewsAgain() {
        RunResult result = run(ONE_HOLDER + "faults: [{crash: {node: 1, at: 4s, lasts: 2s}}]");

        assertThat(metric(result, "leaseExpiries")).isZero();
        assertThat(metric(result, "longestRenewalSeconds")).isBetween(2.0, 2.5);
    }

    @Test
    void noLeaseExpiresAfterTheRenewalsStop() {
        RunResult result = run(ONE_HOLDER.replace("deadline: 5s", "deadline: 5s, stop: 10s"));

        assertThat(metric(result, "leaseExpiries")).isZero();
    }

    @Test
    void renewalsDoNotAddOperationsToAClosedLoop() {
        String loop = "{closedLoop: {thinkTime: 1s}}";
        long alone = run(ONE_HOLDER.replace("{renewals: {period: 2s, deadline: 5s}}", loop))
                .operations()
                .invoked();

        RunResult both = run(ONE_HOLDER.replace("deadline: 5s", "deadline: 5s, load: " + loop));

        assertThat(both.operations().invoked()).isEqualTo(alone + 15);
    }

    @Test
    void otherWorkloadsHaveNoLeaseMetrics() {
        assertThat(run("{protocol: raft, duration: 2s, workload: {openLoop: {rate: 5}}}")
                        .measures())
                .doesNotContainKeys("leaseExpiries", "longestRenewalSeconds");
    }

    @Test
    void theJavaBuilderAndYamlAgree() {
        Scenario scenario = Scenario.fromYaml(ONE_HOLDER.replace("5s}", "5s, load: {openLoop: {rate: 7}}}"));

        assertThat(Scenario.fromYaml(scenario.toYaml()).workload())
                .isEqualTo(Workloads.renewals(ofSeconds(2), ofSeconds(5)).withLoad(Workloads.openLoop(7)));
    }

    @Test
    void contradictoryTimesAreRejected() {
        assertThatThrownBy(() -> Workloads.renewals(ofSeconds(2), ofSeconds(2))).hasMessageContaining("deadline=2s");
        assertThatThrownBy(() -> Workloads.renewals(ofSeconds(2), ofSeconds(5))
                        .until(ofSeconds(9))
                        .withLoad(Workloads.openLoop(7)))
                .hasMessageContaining("load.stop");
    }

    private static double metric(RunResult result, String name) {
        return MetricRegistry.common().value(result, name).orElseThrow();
    }

    private static RunResult run(String yaml, String... undecided) {
        RunResult result = Runner.run(Scenario.fromYaml(yaml), 1);
        assertPassedExcept(result, undecided);
        return result;
    }
}
