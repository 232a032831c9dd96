package dev.lockstep.experiment;

import static dev.lockstep.metric.Metrics.BYTES;
import static dev.lockstep.metric.Metrics.FAILED;
import static dev.lockstep.metric.Metrics.LATENCY_P99;
import static dev.lockstep.metric.Metrics.MESSAGES;
import static dev.lockstep.metric.Metrics.OFFERED;
import static dev.lockstep.metric.Metrics.THROUGHPUT;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.host.NodeLifecycle;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QueryTest {
    private static final Scenario HEALTHY = raft("");
    private static final Scenario STUCK = raft("faults: [{crash: {node: [0, 1], at: 3s}}]");
    private static final Signal<Request> LATENCY =
            Signal.of(Request.class, Request::millis).in(Metric.Unit.MILLIS);

    private static Scenario raft(String more) {
        return ScenarioTree.parse(
                        "protocol: raft\nnodes: 3\nclients: 2\nduration: 6s\nworkload: {openLoop: {rate: 50}}\n" + more)
                .bind();
    }

    @Test
    void aPeriodHasTheMetricsOfTheSameWindow() {
        RunResult windowed = Runner.run(raft("window: {from: 3s, until: 5s}"), 1);
        Metric own = LATENCY.percentile("own", 99);
        DataTable table = Query.of(HEALTHY, 1)
                .between(ofSeconds(3), ofSeconds(5))
                .table(THROUGHPUT, LATENCY_P99, own)
                .assertPassed();

        double p99 = Metrics.value(windowed, LATENCY_P99).orElseThrow();
        assertThat(table.column(THROUGHPUT))
                .containsExactly(Metrics.value(windowed, THROUGHPUT).orElseThrow());
        assertThat(table.column(LATENCY_P99)).containsExactly(p99);
        assertThat(table.column(own)[0]).isCloseTo(p99, within(p99 / 500));
    }

    @Test
    void aPendingRequestIsUnservedButNotFailed(@TempDir Path directory) throws IOException {
        Metric mean = LATENCY.statistic("own", DoubleSummaryStatistics::getAverage);
        Query query = Query.of(STUCK, 1).between(ofSeconds(4), ofSeconds(6));
        DataTable table = query.every(ofSeconds(1)).table(OFFERED, FAILED, LATENCY_P99, mean);
        query.export(Request.class, directory.resolve("r.csv"));

        assertThat(table.column(FAILED)).containsExactly(Double.NaN, Double.NaN);
        assertThat(table.column(LATENCY_P99)).containsExactly(Double.POSITIVE_INFINITY, Double.NaN);
        assertThat(table.column(mean)).containsExactly(Double.POSITIVE_INFINITY, Double.NaN);
        assertThat(table.toString()).contains("above 1,", "Still pending");
        assertThat(Files.readString(directory.resolve("r.csv")))
                .contains(",overdue,Inf,", ",in-flight,,")
                .doesNotContain("failed")
                .hasLineCount(1 + (int) DoubleStream.of(table.column(OFFERED)).sum());
    }

    @Test
    void aGaugeHoldsAValueUntilItsNodeCrashes() {
        Metric up = Signal.of(NodeLifecycle.Started.class).latest().sum("up");
        Query query = Query.of(raft("faults: [{crash: {node: 0, at: 2s, restartAfter: 2500ms}}]"), 1);

        assertThat(query.every(ofSeconds(1)).table(up).column(up)).containsExactly(5, 5, 4, 4, 5, 5);
        assertThat(query.between(ofSeconds(3), ofSeconds(4)).table(up).column(up))
                .containsExactly(4);
    }

    @Tag("ci")
    @Test
    void aResultRepeatsTheChosenCellsAndSeedsInOrder(@TempDir Path directory) {
        ExperimentResult result =
                Experiment.of(HEALTHY).vary("nodes", 3, 5).seeds(1, 3).run();
        result.query().parallel(1).export(Sent.class, directory.resolve("a.csv"));
        Experiment.of(HEALTHY)
                .vary("nodes", 3, 5)
                .seeds(1, 3)
                .run()
                .query()
                .parallel(3)
                .export(Sent.class, directory.resolve("b.csv"));
        CellSelection five = result.where("nodes", 5);

        assertThat(directory.resolve("a.csv"))
                .hasSameBinaryContentAs(directory.resolve("b.csv"))
                .content()
                .startsWith("nodes,seed,seconds,node,to,kind,bytes\n3,1,");
        assertThat(directory.toFile().list()).hasSize(2);
        assertThat(five.query().seeds(3, 3).table(BYTES).column(BYTES))
                .containsExactly(
                        List.copyOf(five.valuesBySeed(BYTES).values()).get(2).orElseThrow());
        assertThatThrownBy(() -> five.query().seeds(2, 9)).hasMessageContaining("must have run");
    }

    @Test
    void theSeedsOfACellHaveTheSameRows() {
        DataTable table = Query.of(HEALTHY, 1).seeds(1, 4).byNode().byKind().table(MESSAGES);

        assertThat(Collections.frequency(table.labels("seed"), "1") * 4).isEqualTo(table.column(MESSAGES).length);
        assertThat(table.column(MESSAGES)).contains(0);
    }

    @Test
    void chartsMarkFaultsAndLowerBoundsAndNamesStayText(@TempDir Path directory) {
        Metric odd = Signal.of(Request.class).sum("=a,<b>x");
        DataTable table = Query.of(STUCK, 1).seeds(1, 2).every(ofSeconds(1)).table(LATENCY_P99, odd);
        Stream.of("t.csv", "t.md", "t.html").map(directory::resolve).forEach(table::save);

        assertThat(directory.resolve("t.csv"))
                .content()
                .startsWith("seed,fromSeconds,untilSeconds,latencyP99Millis,\"'=a,<b>x\"\n");
        assertThat(directory.resolve("t.md")).content().contains("crash", "above");
        assertThat(directory.resolve("t.html")).content().doesNotContain("<b>x");
        table.plot("seconds", LATENCY_P99).save(directory.resolve("f.html"));
        assertThat(directory.resolve("f.html")).content().contains("lower bound");
        assertThatThrownBy(() -> table.save(directory.resolve("t.png"))).hasMessageContaining(".csv");
    }

    @Test
    void aFailingFunctionIsBadInputWithItsMetricSeedAndEvent() {
        Query query = Query.of(HEALTHY, 7);

        assertThatThrownBy(() -> query.table(Signal.of(Sent.class, sent -> Double.parseDouble(sent.kind()))
                        .sum("own")))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("metric=own", "seed 7", "Sent[", "NumberFormatException");
        assertThatThrownBy(() -> query.table(
                        Signal.of(Request.class, request -> Double.NaN).sum("own")))
                .isInstanceOf(InvalidInputException.class)
                .hasMessageContainingAll("metric=own", "seed 7", "Request[", "NaN");
        assertThatThrownBy(() -> query.table(LATENCY.statistic("own", values -> Double.NaN)))
                .hasMessageContainingAll("metric=own", "seed 7", "period");
    }

    @Test
    void impossibleQueriesAreRefused() {
        Query query = Query.of(HEALTHY, 1);
        String ofRaft = MetricRegistry.of(HEALTHY).specific().get(0).name();

        for (String taken : List.of("throughput", "offeredPerSecond", "seed", ofRaft)) {
            assertThatThrownBy(() -> query.table(LATENCY.sum(taken))).hasMessageContaining("another name");
        }
        assertThatThrownBy(() -> query.table(LATENCY.sum("own"), LATENCY.rate("own")))
                .hasMessageContaining("no other metric");
        assertThatThrownBy(() -> query.table(Metrics.DOWNTIME)).hasMessageContaining("whole run");
        assertThatThrownBy(() -> query.every(Duration.ofNanos(1_000)).table(BYTES))
                .hasMessageContaining("rows=6,000,000");
        assertThatThrownBy(() -> query.every(ofSeconds(-1))).hasMessageContaining("must be positive");
        assertThatThrownBy(() -> query.between(ofSeconds(6), ofSeconds(7))).hasMessageContaining("duration=6s");
    }

    @Test
    void aRunThatDoesNotRepeatLeavesNoExport(@TempDir Path directory) {
        Query query = Query.of(STUCK, Runner.run(HEALTHY, 1));

        assertThatThrownBy(() -> query.export(Request.class, directory.resolve("r.csv")))
                .hasMessageContaining("did not repeat");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aViolationEndsTheRowsAndFailsTheAssertion() {
        DataTable table =
                Query.of(raft("eventLimit: 500"), 1).every(ofSeconds(1)).table(MESSAGES);

        assertThat(table.column(MESSAGES)).hasSizeBetween(1, 5);
        assertThatThrownBy(table::assertPassed)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("event-limit");
    }
}
