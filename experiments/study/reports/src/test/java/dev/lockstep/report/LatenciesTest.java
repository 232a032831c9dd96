package dev.lockstep.report;

import static dev.lockstep.study.query.RequestRows.LATENCY;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.lockstep.experiment.DataTable;
import dev.lockstep.experiment.Query;
import dev.lockstep.measure.recording.RecordedRequest;
import dev.lockstep.metric.Metrics;
import dev.lockstep.metric.Split;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.scenario.ProgressListener;
import dev.lockstep.scenario.Run;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Runner;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.ScenarioTree;
import dev.lockstep.study.query.RequestRows;
import dev.lockstep.study.query.WaitRecorder;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.FrameFiles;
import dev.lockstep.views.chart.DataCharts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LatenciesTest {
    private static final String OPEN = "clients: 2\nduration: 6s\nworkload: {openLoop: {rate: 50}}\n";

    private static Scenario raft(String more) {
        return ScenarioTree.parse("protocol: raft\nnodes: 3\n" + more).bind();
    }

    /** The built-in percentiles come from a histogram with three significant digits. */
    private static DataTable assertAgreesWithTheRun(Scenario scenario) {
        Map<String, Measured> builtIn = Measured.allOf(scenario, Runner.run(scenario, 1));
        DataTable requests = Query.of(scenario, 1).latencies();
        Map.of(Metrics.LATENCY_P50, 0.5, Metrics.LATENCY_P99, 0.99).forEach((metric, share) -> {
            Measured expected = Objects.requireNonNull(builtIn.get(metric.name()));
            double actual = requests.quantile(share).column(LATENCY)[0];
            if (expected.isLowerBound()) {
                assertThat(actual).isInfinite();
            } else {
                assertThat(actual).isCloseTo(expected.value(), withinPercentage(0.2));
            }
        });
        return requests;
    }

    @Test
    void theQuantilesAreThoseOfTheRun() {
        assertAgreesWithTheRun(raft(OPEN)).assertPassed();
        assertAgreesWithTheRun(raft("clients: 2\nduration: 3s\nnetwork: {latency: 10ms}"));
        assertAgreesWithTheRun(raft(OPEN + "faults: [{crash: {node: [0, 1], at: 3s, restartAfter: 1s}}]"));
    }

    @Test
    void requestsThatOnlyHandAnItemToOneNodeAreRejected() {
        for (String protocol : List.of("rumor", "broadcast", "gossipsub")) {
            assertThatThrownBy(() ->
                            Query.of(Scenario.builder(protocol).build(), 1).latencies())
                    .hasMessageContainingAll("protocol=" + protocol, "first node", "deliveryP99");
        }
    }

    @Test
    void anUnservedRequestIsALowerBound() {
        DataTable requests = assertAgreesWithTheRun(raft(OPEN + "faults: [{crash: {node: [0, 1], at: 4s}}]"));

        assertThat(requests.column(LATENCY)).contains(Double.POSITIVE_INFINITY);
        assertThat(requests.means().toString()).contains("above ");
    }

    @Test
    void theCaveatOfARunIsInAllButTheReleasedFormatsOfAQuery(@TempDir Path directory) throws IOException {
        Query query =
                Query.of(raft("duration: 4s\nworkload: {openLoop: {rate: 400}}\ncosts: {receiveMessage: 5ms}"), 1);
        DataTable timeline = query.every(ofSeconds(1)).table(Metrics.THROUGHPUT);
        Path figure = directory.resolve("figure.html");
        Path csv = directory.resolve("timeline.csv");
        Path page = directory.resolve("timeline.md");
        timeline.save(csv).save(page).plot("seconds").save(figure);

        assertThat(List.of(
                        query.latencies().quantile(0.5).toString(),
                        timeline.means().toString(),
                        Files.readString(figure)))
                .allMatch(text -> text.contains("overload"));
        assertThat(List.of(timeline.toString(), Files.readString(csv), Files.readString(page)))
                .noneMatch(text -> text.contains("overload") || text.contains("caveat"));
        assertThat(Query.of(raft(OPEN), 1).latencies().means().toString()).doesNotContain("caveat");
    }

    @Test
    void aFaultOutsideTheWindowIsNoCaveatOfATimeline() {
        Query query = Query.of(
                raft(OPEN + "window: {from: 4s}\nfaults: [{crash: {node: 0, at: 10ms, restartAfter: 10ms}}]"), 1);

        assertThat(query.latencies().means().toString()).contains("fault outside window");
        assertThat(query.every(ofSeconds(1)).table(Metrics.THROUGHPUT).means().toString())
                .doesNotContain("fault outside window");
    }

    @Test
    void aStallAtTheEndIsNotHidden() {
        Scenario scenario = raft(OPEN + "faults: [{crash: {node: [0, 1], at: 5500ms}}]");
        double p99 = Metrics.value(Runner.run(scenario, 1), Metrics.LATENCY_P99).orElseThrow();
        DataTable tail = Query.of(scenario, 1).latencies().quantile(0.99);

        assertThat(p99).isGreaterThan(100);
        assertThat(tail.toString()).containsPattern("above " + (int) (p99 / 10) + "\\d");
    }

    @Test
    void aRunWithoutAWindowHasAllItsRequests() {
        DataTable requests = assertAgreesWithTheRun(raft("clients: 2\nduration: 2s\nnetwork: {latency: 100ms}"));

        assertThat(requests.toString()).contains("the rows cover the whole run");
    }

    @Test
    void aRunWithoutRequestsHasARowWithoutAValue() {
        DataTable requests =
                Query.of(raft("clients: 0\nduration: 1s"), 1).seeds(1, 2).latencies();

        assertThat(requests.labels("seed")).containsExactly("1", "2");
        assertThat(requests.quantile(0.5).column(LATENCY)).containsExactly(Double.NaN);
    }

    @Test
    void aPeriodSelectsRequestsButAStepIsRefused() {
        Query query = Query.of(raft(OPEN), 1).between(ofSeconds(3), ofSeconds(4));
        DataTable requests = query.byNode().byKind().latencies();

        assertThat(requests.column(LATENCY))
                .hasSize((int) query.table(Metrics.OFFERED).column(Metrics.OFFERED)[0]);
        assertThat(requests.labels("node")).containsOnly("3", "4");
        assertThatThrownBy(query.every(ofSeconds(1))::latencies).hasMessageContaining("between()");
    }

    @Tag("ci")
    @Test
    void aCountedDistributionHasNoLimitOnItsRequests() {
        RequestRows rows = RequestRows.counted(RequestRows.Subject.REQUEST, Split.NONE);
        WaitRecorder recorder = rows.newRecorder();
        Run run = Runner.prepare(raft("clients: 0\nduration: 1s"), 1);
        run.record(recorder);
        RunResult result = run.execute(ProgressListener.NONE);
        for (int i = 1; i <= 6_000_000; i++) {
            RecordedRequest.Ending ending =
                    i % 4 == 0 ? RecordedRequest.Ending.FAILED : RecordedRequest.Ending.SUCCEEDED;
            recorder.request(new RecordedRequest(i, 3, "put", "", 0, i, ending, true));
        }
        rows.add(Map.of("nodes", "3"), result, recorder);

        DataCharts.Plot plot = rows.distribution(rows.frame());

        assertThat(plot.chart().series().get(0).points())
                .hasSizeBetween(500, 3_000)
                .allSatisfy(point -> assertThat(point.y()).isCloseTo(0.75 * point.x() / 6, within(0.001)));
        assertThat(plot.text().all()).anyMatch(note -> note.contains("1,500,000 of 6,000,000 requests"));
    }

    @Tag("ci")
    @Test
    void aMillionRequestsAreReducedAndSaved(@TempDir Path directory) throws IOException {
        RequestRows rows = new RequestRows(RequestRows.Subject.REQUEST, Split.NONE.between(ofSeconds(0), ofSeconds(1)));
        WaitRecorder recorder = rows.newRecorder();
        Run run = Runner.prepare(raft("clients: 0\nduration: 1s"), 1);
        run.record(recorder);
        RunResult result = run.execute(ProgressListener.cancellingWhen(() -> false));
        for (int i = 1; i <= 1_000_000; i++) {
            recorder.request(new RecordedRequest(i, 3, "put", "", 0, i, RecordedRequest.Ending.SUCCEEDED, true));
        }
        rows.add(Map.of("nodes", "3"), result, recorder);
        Frame frame = rows.frame();
        Metric copy = Metric.millis("copy", "");
        FrameFiles.write(frame, directory.resolve("all.csv"), false);

        Frame tail = frame.where("nodes", "3").quantile(0.999);
        assertThat(FrameFiles.text(tail)).contains("0.999");
        assertThat(Objects.requireNonNull(tail.rows().get(0).estimate(0, LATENCY))
                        .mean())
                .isEqualTo(0.999);
        assertThat(frame.withColumn(copy, row -> row.measured(0))
                        .rows()
                        .get(999_999)
                        .values())
                .isEqualTo(List.of(Measured.of(1), Measured.of(1)));
        assertThat(FrameFiles.text(frame.means())).contains("0.5");
        try (Stream<String> lines = Files.lines(directory.resolve("all.csv"))) {
            assertThat(lines.count()).isEqualTo(1_000_001);
        }
    }
}
