package dev.lockstep.experiment;

import static dev.lockstep.metric.Metrics.DISK_BYTES;
import static dev.lockstep.metric.Metrics.MESSAGES;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Request;
import dev.lockstep.metric.Sent;
import dev.lockstep.metric.Signal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Summary;
import dev.lockstep.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class MixedPeriodsTest {
    private static final Scenario SCENARIO = Scenario.fromYaml("{protocol: raft, nodes: 3, duration: 6s, workload:"
            + " {openLoop: {rate: 50, arrivals: CONSTANT, operations: {readShare: 0, valueSize: 10kB}}}}");
    private static final Query QUERY = Query.of(SCENARIO, 1);
    private static final Metric USER =
            Signal.of(Request.class, request -> 10_000).sum("user");
    private static final String MIXED = "different periods";

    @Test
    void aTableNamesTheTotalsOfEachPeriod() {
        assertThat(QUERY.table(
                                DISK_BYTES,
                                USER,
                                MESSAGES,
                                Signal.of(Sent.class).sum("sent"),
                                Signal.of(Sent.class).sum("wholeRun.sent"))
                        .toString())
                .contains(MIXED, "window (user, sent)", "whole run (diskBytes, messages, wholeRun.sent)", "between(");
    }

    @Test
    void bothRemediesGiveOneWritePerReplica() {
        Metric served = Signal.of(Request.class, request -> 10_000).sum("wholeRun.user");

        assertThreeCopies(QUERY.between(ofSeconds(3), ofSeconds(6)), USER);
        assertThreeCopies(QUERY, served);
    }

    private static void assertThreeCopies(Query query, Metric written) {
        DataTable table = query.table(DISK_BYTES, written);

        assertThat(table.column(DISK_BYTES)[0] / table.column(written)[0]).isCloseTo(3, within(0.05));
        assertThat(table.toString()).doesNotContain(MIXED);
    }

    @Test
    void gaugesAndStatisticsAreNoTotals() {
        assertThat(QUERY.table(USER, Signal.of(Sent.class).latest().sum("senders"))
                        .toString())
                .doesNotContain(MIXED);
        assertThat(QUERY.table(MESSAGES, Metrics.LATENCY_P99).toString()).doesNotContain(MIXED);
    }

    @Test
    void theSummariesOfStudiesNameThemToo() {
        Experiment sweep = Experiment.of(SCENARIO)
                .seeds(1, 2)
                .measure(USER, DISK_BYTES, MetricRegistry.of(SCENARIO).require("elections"));

        for (Experiment study : List.of(sweep, sweep.compareWith("five", builder -> builder.nodes(5)))) {
            assertThat(String.join(" ", Summary.linesOf(study.run()::printSummary)))
                    .containsIgnoringWhitespaces("window (user) and the whole run (diskBytes, elections)");
        }
    }
}
