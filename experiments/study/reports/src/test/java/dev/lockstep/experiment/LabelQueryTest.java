package dev.lockstep.experiment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.NodeLabel;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RoleUse;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.study.query.RequestRows;
import java.time.Duration;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Metrics by role, region and the user's own class. */
class LabelQueryTest {
    private static final Scenario FAILOVER = Scenario.fromYaml("""
            protocol: raft
            nodes: 3
            clients: 2
            network:
              topology: {regions: {names: [us-east-1, us-east-2], clients: [us-east-1, us-east-2]}}
              bandwidth: 100Mbit/s
            options: {initialState: {term: 1, leader: 0}}
            workload: {openLoop: {rate: 60, start: 0s}, readShare: 0}
            faults: [{crash: {node: 0, at: 2s, restartAfter: 3s}}]
            duration: 8s
            """);

    private static final Metric SENT = Signal.of(Sent.class, Sent::bytes).rate("sentPerSecond");
    private static final Metric REQUESTS = Signal.of(Request.class).sum("requests");
    private static final Metric[] SUMS = {
        Metrics.MESSAGES, Metrics.BYTES, Metrics.DISK_BYTES, Metrics.THROUGHPUT, SENT, REQUESTS
    };
    private static final Metric[] USAGE = {Metrics.CPU_UTILIZATION, Metrics.NIC_UTILIZATION, Metrics.DISK_UTILIZATION};
    private static final NodeLabel PARITY = NodeLabel.of("parity", at -> at.node() % 2 == 0 ? "even" : "odd");
    private static final Query RUN = Query.of(FAILOVER, 1);

    static Stream<NodeLabel> labels() {
        return Stream.of(NodeLabel.ROLE, NodeLabel.REGION, PARITY);
    }

    private static DoubleSummaryStatistics values(DataTable table, Metric metric) {
        return DoubleStream.of(table.column(metric))
                .filter(value -> !Double.isNaN(value))
                .summaryStatistics();
    }

    @ParameterizedTest
    @MethodSource("labels")
    void theGroupsAddUpToTheTotal(NodeLabel label) {
        for (Query query : List.of(RUN, RUN.every(Duration.ofSeconds(3)))) {
            DataTable whole = query.byNode().table(SUMS);
            DataTable parts = query.by(label).table(SUMS);

            for (Metric metric : SUMS) {
                assertThat(values(parts, metric).getSum())
                        .as(metric.name())
                        .isPositive()
                        .isCloseTo(values(whole, metric).getSum(), withinPercentage(1e-6));
            }
        }
    }

    @Test
    void theBusiestOfFixedGroupsIsTheBusiestReplica() {
        for (Query query : List.of(RUN, RUN.every(Duration.ofSeconds(3)))) {
            DataTable whole = query.table(USAGE);
            DataTable parts = query.by(PARITY).table(USAGE);

            for (Metric metric : USAGE) {
                assertThat(values(parts, metric).getMax())
                        .as(metric.name())
                        .isPositive()
                        .isCloseTo(values(whole, metric).getMax(), withinPercentage(1e-6));
            }
        }
    }

    @Test
    void aNodeThatChangesItsRoleCountsUnderEachForItsTime() {
        Metric[] metrics = {Metrics.MESSAGES, Metrics.CPU_UTILIZATION};
        DataTable first = RUN.byNode().byRole().table(metrics).where("node", 0);
        DataTable beforeCrash = RUN.between(Duration.ZERO, Duration.ofSeconds(2))
                .byNode()
                .table(metrics)
                .where("node", 0);
        DataTable leading = first.where("role", "leader");

        assertThat(first.labels("role")).containsExactly("down", "follower", "leader");
        assertThat(leading.column(Metrics.MESSAGES)).isEqualTo(beforeCrash.column(Metrics.MESSAGES));
        assertThat(leading.column(Metrics.CPU_UTILIZATION)[0])
                .isCloseTo(beforeCrash.column(Metrics.CPU_UTILIZATION)[0], withinPercentage(20));
        assertThat(first.where("role", "down").column(Metrics.CPU_UTILIZATION)).containsExactly(0);
    }

    @Test
    void aRowWithoutClientsHasNoThroughput() {
        DataTable table = RUN.byRole().table(Metrics.THROUGHPUT, Metrics.MESSAGES);

        assertThat(table.where("role", "leader").column(Metrics.THROUGHPUT)[0]).isNaN();
        assertThat(table.where("role", "client").column(Metrics.THROUGHPUT)[0]).isPositive();
    }

    @Test
    void theRequestsOfARegionHaveItsPercentile() {
        DataTable medians = RUN.byRegion().latencies().quantile(0.5);
        DataTable metrics = RUN.byRegion().table(Metrics.LATENCY_P50);

        assertThat(medians.labels("region")).containsExactlyInAnyOrder("us-east-1", "us-east-2");
        for (String region : medians.labels("region")) {
            assertThat(medians.where("region", region).column(RequestRows.LATENCY)[0])
                    .isCloseTo(metrics.where("region", region).column(Metrics.LATENCY_P50)[0], withinPercentage(2));
        }
    }

    @Test
    void aBadLabelIsRejectedWithItsRemedy() {
        Query large = Query.of(Scenario.fromYaml("{protocol: rumor, nodes: 101, clients: 0, duration: 1s}"), 1);

        assertThatThrownBy(() -> large.by("id", at -> "n" + at.node()).table(Metrics.MESSAGES))
                .hasMessageContainingAll("label=id must have at most 100 values", "split by node");
        assertThatThrownBy(() -> large.by("share", at -> "" + 1 / at.node()).table(Metrics.MESSAGES))
                .hasMessageContainingAll("label=share threw", "node 0");
        assertThatThrownBy(large::byRegion).hasMessageContaining("needs a network with regions");
        assertThatThrownBy(() -> large.by("seed", at -> "")).hasMessageContaining("must have another name");
        assertThatThrownBy(() -> large.by("messages", at -> "").table(Metrics.MESSAGES))
                .hasMessageContaining("must have another name");
    }

    @Tag("ci")
    @Test
    void theRolesOnRealThreadsAddUpToAllReplicas() {
        Scenario scenario = FAILOVER.toBuilder().duration(Duration.ofSeconds(6)).build();
        RealThreadsResult result =
                Experiment.of(scenario).runOnThreads(RealThreads.defaults().withWarmUp(Duration.ofMillis(500)));
        RealResult run = result.cells().getFirst().runs().getFirst();

        assertThat(run.roles().stream().filter(use -> use.node() == 0))
                .extracting(RoleUse::role)
                .contains("leader", "down");
        assertThat(run.roles().stream()
                        .mapToLong(use -> use.use().allocatedBytes())
                        .sum())
                .isEqualTo(run.resources().replicas().stream()
                        .mapToLong(one -> one.use().allocatedBytes())
                        .sum());
        for (Metric metric : List.of(Metrics.REPLICA_ALLOCATION_PER_OPERATION, Metrics.REPLICA_HEAP)) {
            assertThat(result.by("all", at -> "replicas").column(metric)[0])
                    .isCloseTo(result.estimate(metric).mean(), withinPercentage(1e-6));
        }
        assertThat(result.byRole().labels("role")).contains("leader", "follower");
        assertThat(StudyResult.text(result::printSummary)).containsPattern("(?m)^leader .*allocation");
    }
}
