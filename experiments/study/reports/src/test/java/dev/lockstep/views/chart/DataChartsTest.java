package dev.lockstep.views.chart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.lockstep.experiment.Figure;
import dev.lockstep.page.AxisRange;
import dev.lockstep.page.Band;
import dev.lockstep.page.Cell;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.HeatMap;
import dev.lockstep.page.Point;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Measured;
import dev.lockstep.views.chart.DataCharts.Plot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DataChartsTest {
    private static final Metric P50 = Metric.millis("latencyP50Millis", "");
    private static final Metric P99 = Metric.millis("latencyP99Millis", "");
    private static final Metric RATE = Metric.of("operationsPerSecond", Metric.Unit.PER_SECOND, "");
    private static final double GAP = Double.NaN;

    /** Student's t for two seeds. Values that differ by 2 have a standard error of 1. */
    private static final double T = 12.7062;

    @Test
    void onlySeedsAreAveraged() {
        Plot plot = over(
                "nodes",
                frame(
                        "protocol nodes seed",
                        row("raft 5 1", 30),
                        row("raft 5 2", 32),
                        row("raft 3 1", 20),
                        row("raft 3 2", 20),
                        row("pbft 4 1", 7)));

        List<Point> raft = points(plot, "raft", Form.BAND);
        assertThat(raft.get(0)).isEqualTo(new Point(3, 20, 20.0, 20.0));
        assertThat(raft.get(1).y()).isEqualTo(31);
        assertThat(raft.get(1).low()).isCloseTo(31 - T, within(1e-3));
        assertThat(raft.get(1).high()).isCloseTo(31 + T, within(1e-3));
        assertThat(points(plot, "pbft", Form.BAND)).containsExactly(Point.of(4, 7));
        assertThat(plot.chart().y().title()).isEqualTo("p50 latency (ms)");
        assertThat(plot.text().problems()).isEmpty();
        assertThat(plot.text().notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1s, 10ms, p (ms), 10, 1000",
        "2s, 5s, p (s), 2, 5",
        "0, 250us, p (µs), 0, 250",
        "1m, 2m30s, p (min), 1, 2.5",
        "1MiB, 1KiB, p (KiB), 1, 1024",
        "100, 1KiB, p (B), 100, 1024",
        "1Gbps, 100Mbps, p (Mbps), 100, 1000",
        "1MB/s, 16Mbps, p (MB/s), 1, 2",
        "0, 1%, p (%), 0, 1",
        "0.005, 2%, p (%), 0.5, 2",
        "1e3, 10_000, p, 1000, 10000",
        "-1, 0.5, p, -1, 0.5"
    })
    void quantitiesAreNumericWithAUnit(String one, String other, String title, double first, double second) {
        Plot plot = over("p", frame("p seed", row(one + " 1", 1), row(other + " 1", 1)));

        assertThat(plot.chart().x().title()).isEqualTo(title);
        assertThat(points(plot, "p50 latency", Form.BAND)).extracting(Point::x).containsExactly(first, second);
    }

    @ParameterizedTest
    @CsvSource({"raft, pbft", "10ms, 1KiB", "5, auto", "5, 10ms", "1e999, 1"})
    void textGivesBars(String one, String other) {
        Plot plot = over("p", frame("p seed", row(one + " 1", 4), row(other + " 1", 6)));

        assertThat(plot.chart().x().categories()).containsExactly(one, other);
        assertThat(points(plot, "p50 latency", Form.BARS)).containsExactly(Point.of(0, 4), Point.of(1, 6));
    }

    @Test
    void theChangesOfADiagnosisAreOneSeriesWithTheirEffectsInNotes() {
        Plot plot = over(
                "change",
                frame("change effect seed", row("cpu helped 1", 4), row("disk none 1", 6), row("net none 1", GAP)));

        assertThat(points(plot, "p50 latency", Form.BARS))
                .containsExactly(Point.of(0, 4), Point.of(1, 6), Point.of(2, GAP));
        assertThat(plot.text().notes())
                .containsExactly("helped: cpu", "none: disk; net", "p50 latency: no value at change=net.");
    }

    @Test
    void aCaveatOfAllRowsDoesNotClaimAllRuns() {
        Frame table =
                frame("seed", row("1", 4).withCaveat("overload"), row("2", 4).withCaveat("overload"));

        assertThat(over(null, table).text().notes()).containsExactly("overload: in some or all runs");
    }

    @Test
    void aSingleCellHasAFigure() {
        Frame seeds = frame("seed", row("1", 4), row("2", 4));

        assertThat(points(over(null, seeds), "p50 latency", Form.POINTS))
                .containsExactly(Point.of(1, 4), Point.of(2, 4));
        assertThat(points(over(null, seeds.means()), "p50 latency", Form.BARS))
                .containsExactly(new Point(0, 4, 4.0, 4.0));
        assertThat(points(over("p", frame("p seed", row("1s 1", 4))), "p50 latency", Form.BAND))
                .containsExactly(Point.of(1, 4));
        assertThat(points(against(frame("seed", row("1", 4, 9))), "p50 latency", Form.POINTS))
                .containsExactly(Point.of(9, 4));
    }

    @Test
    void requestsAreAveragedWithinTheirRunFirst() {
        Frame requests = frame("nodes seed request", row("3 1 1", 1), row("3 1 2", 3), row("3 2 1", 10));

        assertThat(points(over("nodes", requests), "p50 latency", Form.BAND))
                .extracting(Point::y)
                .containsExactly(6.0);
        assertThat(points(over("seed", requests), "nodes=3", Form.POINTS))
                .containsExactly(Point.of(1, 2), Point.of(2, 10));
        assertThatThrownBy(() -> over("request", requests)).hasMessageContaining("cdf");
    }

    @Test
    void aTimelineHasItsFaultsGapsAndNotes() {
        Frame rows = frame("seed fromSeconds untilSeconds", row("1 0 2", 5), row("1 2 4", GAP), row("1 4 6", 7));
        List<Band> faults = List.of(new Band("crash", 2, 4));
        Frame table =
                new Frame("", rows.labels(), rows.metrics(), rows.rows(), List.of(), List.of("A remark."), faults);
        Plot plot = over("seconds", table);

        assertThat(points(plot, "p50 latency", Form.BAND))
                .containsExactly(Point.of(1, 5), Point.of(3, GAP), Point.of(5, 7));
        assertThat(plot.chart().bands()).isEqualTo(faults);
        assertThat(over("seconds", table.slice(1, 3)).chart().x().range()).isEqualTo(new AxisRange(2, 6));
        assertThat(plot.text().notes()).containsExactly("p50 latency: no value in 1 of 3 periods.", "A remark.");
        assertThat(points(over("untilSeconds", table), "p50 latency", Form.BAND))
                .extracting(Point::x)
                .containsExactly(2.0, 4.0, 6.0);
    }

    @Test
    void metricsShareAnAxisOnlyIfTheyShareAUnit() {
        Metric bytes = Metric.of("bytes", Metric.Unit.BYTES, "");

        assertThat(MetricAxis.of(List.of(P50, P99)).axis().title()).isEqualTo("latency (ms)");
        assertThat(MetricAxis.of(List.of(P50, P99)).lineName("raft", P99)).isEqualTo("raft, p99 latency");
        assertThatThrownBy(() -> MetricAxis.of(List.of(bytes, Metric.count("messages", ""))))
                .hasMessageContaining("bytes (bytes), messages (no unit) must have one unit");
        assertThatThrownBy(() -> MetricAxis.of(List.of(P50, Metric.seconds("electionSeconds", ""))))
                .hasMessageContaining("one unit");
        assertThatThrownBy(() -> MetricAxis.of(List.of())).hasMessageContaining("must have a metric");
    }

    @Test
    void anAxisThatTheTableLacksIsRejected() {
        Frame table = frame("nodes seed", row("3 1", 1));

        assertThatThrownBy(() -> over("node", table)).hasMessageContaining("nodes");
        assertThatThrownBy(() -> over("seconds", table)).hasMessageContaining("periods");
        assertThatThrownBy(() -> DataCharts.cumulative(table.means(), List.of(P50)))
                .hasMessageContaining("a row for each seed");
    }

    @Test
    void boundsUnreliableIntervalsAndAbsentValuesAreMarked() {
        Measured risky = new Measured(8, false, 0, true);
        Plot plot = over(
                "nodes",
                frame(
                        "nodes seed",
                        row("3 1", 2),
                        row("3 2", bound(4)),
                        row("5 1", 1),
                        row("5 2", GAP),
                        row("7 1", risky),
                        row("7 2", risky)));

        assertThat(points(plot, "p50 latency", Form.BAND))
                .containsExactly(Point.of(3, 3), Point.of(5, GAP), new Point(7, 8, 8.0, 8.0));
        assertThat(points(plot, "p50 latency", Form.LOWER_BOUNDS)).containsExactly(Point.of(3, 3));
        assertThat(points(plot, "p50 latency", Form.UNRELIABLE)).containsExactly(new Point(7, 8, 8.0, 8.0));
        assertThat(plot.text().notes()).containsExactly("p50 latency: no value at nodes=5.");
    }

    @Test
    void anUpperBoundIsNamedAndAnUnknownValueIsAbsent() {
        Estimate mean = new Estimate(2, 5, null, null);
        Plot plot = over(
                "nodes",
                frame(
                        "nodes",
                        row("3", mean.marked(Estimate.Bound.UPPER, null)),
                        row("5", mean.marked(Estimate.Bound.UNKNOWN, null))));

        assertThat(plot.text().notes()).containsExactly("p50 latency: no value at nodes=5.");
        assertThat(plot.text().bounds()).containsExactly("p50 latency: only an upper bound at nodes=3.");
    }

    @Test
    void everyKindOfFigureNamesVerdictsAndCaveats() {
        Frame table = frame(
                "protocol nodes seed",
                row("raft 3 1", 1, 1),
                marked(row("raft 3 2", GAP, GAP), "FAILED"),
                marked(row("pbft 4 1", 1, 1), "invalid timings"),
                row("pbft 7 1", 1, 1).withCaveat("overload"));

        assertThat(List.of(
                        over("nodes", table),
                        over("seed", table),
                        against(table),
                        DataCharts.cumulative(table, List.of(P50))))
                .allSatisfy(plot -> {
                    assertThat(plot.text().problems())
                            .containsExactly("FAILED: raft, nodes=3 (seed 2)", "invalid timings: pbft, nodes=4");
                    assertThat(plot.text().notes()).contains("overload: pbft, nodes=7");
                });
    }

    @Test
    void aVerdictOfEveryRowIsStatedOnce() {
        Frame table = frame("nodes seed", marked(row("3 1", 1), "undecided"), marked(row("5 1", 1), "undecided"));

        assertThat(over("nodes", table).text().problems()).containsExactly("undecided: everywhere");
    }

    @Test
    void aFailedSearchLeavesTheAxisOfLoadsNumeric() {
        Frame table = frame("protocol offered", row("raft 100", 1), marked(row("pbft ", GAP), "FAILED"));
        Plot plot = over("offered", table);

        assertThat(plot.chart().x().title()).isEqualTo("offered load (op/s)");
        assertThat(plot.text().problems()).containsExactly("FAILED: pbft");
        assertThat(plot.text().notes()).containsExactly("pbft: no value.");
    }

    @Test
    void aLineOverAMetricFollowsItsParameterAndHasMarksOnX() {
        Plot plot = against(frame(
                "clients seed",
                row("64 1", 9, 80),
                row("1 1", 1, GAP),
                row("4 1", 2, 99),
                row("4 2", 2, 101),
                row("8 1", 3, GAP),
                row("16 1", 4, bound(200))));

        assertThat(points(plot, "p50 latency", Form.LINE))
                .containsExactly(new Point(100, 2, 2.0, 2.0), Point.of(100, GAP), Point.of(200, 4), Point.of(80, 9));
        assertThat(points(plot, "p50 latency", Form.X_LOWER_BOUNDS)).containsExactly(Point.of(200, 4));
        assertThat(points(plot, "p50 latency", Form.LOWER_BOUNDS)).isEmpty();
        assertThat(points(plot, "p50 latency", Form.X_INTERVALS))
                .singleElement()
                .satisfies(point -> {
                    assertThat(point.low()).isCloseTo(100 - T, within(1e-3));
                    assertThat(point.high()).isCloseTo(100 + T, within(1e-3));
                });
        assertThat(plot.chart().x().title()).isEqualTo("throughput (op/s)");
        assertThat(plot.text().notes()).containsExactly("p50 latency: no value at clients=1, 8.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"workload.rate", "workload.openLoop.rate", "offered", "clients"})
    void aLineOverAMetricFollowsTheLoadInAnyOrderOfTheLabels(String load) {
        Frame table =
                frame(load + " nodes", row("20 3", 2, 20), row("10 3", 1, 10), row("10 5", 3, 9), row("20 5", 4, 19));

        assertThat(points(against(table), "nodes=3", Form.LINE)).containsExactly(Point.of(10, 1), Point.of(20, 2));
    }

    @Test
    void aBoxOrACellIsAbsentUnlessEverySeedHasAValue() {
        Frame table = frame("p q seed", row("1 a 1", 4), row("1 a 2", GAP), row("2 a 1", 1), row("2 a 2", bound(3)));
        Plot boxes = DataCharts.boxes(table, "p", List.of(P50));
        HeatMap map = DataCharts.heatMap(table, "p", "q", P50).map();

        assertThat(points(boxes, "a", Form.BOXES)).hasSize(2).startsWith(Point.of(0, GAP));
        assertThat(points(boxes, "a", Form.LOWER_BOUNDS)).extracting(Point::x).containsExactly(1.0);
        assertThat(boxes.text().notes()).containsExactly("a: no value at p=1.");
        assertThat(map.table().rows().get(0)).extracting(Cell::text).containsExactly("a", "", "above 2");
    }

    @Test
    void aHeatMapMayHaveTimeOnAnAxis() {
        Frame table = frame(
                "seed fromSeconds untilSeconds node",
                row("1 0 1 0", 1),
                row("1 0 1 1", 2),
                row("1 1 2 0", 3),
                row("1 1 2 1", 4));

        assertThat(DataCharts.heatMap(table, "seconds", "node", P50).map().values())
                .containsExactly(List.of(1.0, 3.0), List.of(2.0, 4.0));
        assertThat(DataCharts.heatMap(table, "node", "seconds", P50).map().values())
                .containsExactly(List.of(3.0, 4.0), List.of(1.0, 2.0));
    }

    @Test
    void tooManyLinesAreRefusedBeforeTheDrawing() {
        Frame.Row[] rows =
                IntStream.range(0, 501).mapToObj(i -> row(i + " 1", 1)).toArray(Frame.Row[]::new);

        assertThatThrownBy(() -> new Figure(over("p", frame("node p", rows))))
                .hasMessageContaining("lines=501 must be at most 500");
    }

    @Test
    void manyFaultsAreShadedAsTheirUnion() {
        List<Band> faults = IntStream.range(0, 30)
                .mapToObj(i -> new Band("crash", i < 25 ? 24 - i : 3 * i, i < 25 ? 26 - i : 3 * i + 1))
                .toList();

        assertThat(Band.condensed(faults.subList(0, 20))).isEqualTo(faults.subList(0, 20));
        assertThat(Band.condensed(faults))
                .hasSize(6)
                .startsWith(new Band("", 0, 26))
                .endsWith(new Band("", 87, 88));
    }

    @Test
    void anIntegerTickIsNotRounded(@TempDir Path directory) {
        Path file = directory.resolve("sizes.svg");
        new Figure(over("p", frame("p", row("64B", 1), row("1MiB", 2)))).save(file);

        assertThat(file).content().contains(">1,048,576<");
    }

    @Test
    void aLogarithmicAxisStatesTheFractionThatItOmits() {
        Plot linear =
                DataCharts.cumulative(frame("seed", row("1", -1), row("2", 0), row("3", 0), row("4", 5)), List.of(P50));
        Plot plot = logarithmic(logarithmic(linear));

        assertThat(linear.text().notes()).isEmpty();
        assertThat(plot.text().notes())
                .containsExactly("p50 latency: the logarithmic axis omits the 75 % at or below zero.");
        assertThat(points(plot, "p50 latency", Form.STEP)).containsExactly(Point.of(5, 0.75), Point.of(5, 1));
    }

    @Test
    void aSavedFigureNotesZerosOnALogarithmicAxis(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("zero.svg");
        new Figure(over("nodes", frame("nodes seed", row("3 1", 0), row("5 1", 2))))
                .logY()
                .save(file);

        assertThat(Files.readString(file)).contains("logarithmic axis omits");
    }

    @Test
    void aValueBetweenTwoGapsOfALongLineIsVisible(@TempDir Path directory) throws IOException {
        Frame.Row[] rows = IntStream.range(0, 50)
                .mapToObj(i -> row(i + " 1", i == 20 || i > 40 ? 1 : GAP))
                .toArray(Frame.Row[]::new);
        Path file = directory.resolve("lone.svg");
        new Figure(over("p", frame("p seed", rows))).save(file);

        assertThat(Files.readString(file)).containsOnlyOnce(" r=\"2\"");
    }

    @Test
    void aBandDoesNotBridgeAGap(@TempDir Path directory) throws IOException {
        Estimate mean = new Estimate(2, 5, 1.0, 1.0);
        Path file = directory.resolve("band.svg");
        new Figure(over("p", frame("p", row("0", mean), row("1", mean), row("2", mean), row("3", GAP), row("4", mean))))
                .save(file);

        assertThat(Files.readString(file)).containsOnlyOnce("<polygon");
    }

    @Test
    void aDistributionRanksBoundsAndAbsentValuesLast() {
        Plot plot = DataCharts.cumulative(
                frame("seed", row("1", 7), row("2", bound(1)), row("3", 2), row("4", GAP), row("5", 2)), List.of(P50));

        assertThat(points(plot, "p50 latency", Form.STEP))
                .containsExactly(Point.of(2, 0), Point.of(2, 0.4), Point.of(7, 0.6));
        assertThat(plot.chart().y().categories()).containsExactly("0.0", "1.0");
        assertThat(plot.text().bounds())
                .containsExactly(
                        "p50 latency ends below 1: only a lower bound in 1 of 5 runs, and no value in 1 of 5 runs.");
    }

    @Tag("ci")
    @Test
    void aMillionRequestsKeepTheirTailInASmallFile(@TempDir Path directory) throws IOException {
        int count = 1_000_000;
        List<String> labels = List.of("1", "1");
        List<Frame.Row> rows = IntStream.rangeClosed(1, count)
                .mapToObj(value -> new Frame.Row(labels, List.of(Measured.of(value)), ""))
                .toList();
        Plot plot = DataCharts.cumulative(Frame.of(List.of("seed", "request"), List.of(P50), rows), List.of(P50));

        List<Point> steps = points(plot, "p50 latency", Form.STEP);
        assertThat(steps)
                .hasSizeLessThan(2_500)
                .contains(Point.of(999_900, 0.9999))
                .endsWith(Point.of(count, 1));
        for (int i = 2; i < steps.size(); i++) {
            double rank = steps.get(i).x();
            assertThat(steps.get(i).y()).isEqualTo(rank / count);
            assertThat(rank - 1 - steps.get(i - 1).x())
                    .isLessThanOrEqualTo(Math.min(0.002 * count, 0.01 * Math.min(rank, count - rank)));
        }
        Path file = directory.resolve("requests.svg");
        new Figure(plot).logX().save(file);
        assertThat(Files.size(file)).isLessThan(1_000_000);
    }

    private static Plot over(@Nullable String x, Frame table) {
        return DataCharts.over(table, x, List.of(P50));
    }

    private static Plot against(Frame table) {
        return DataCharts.against(table, RATE, List.of(P50));
    }

    private static Plot logarithmic(Plot plot) {
        ChartAxis axis = ChartAxis.logarithmic("", "");
        return new Plot(Chart.of("", axis, axis, plot.chart().series()), plot.text());
    }

    private static List<Point> points(Plot plot, String name, Form form) {
        return plot.chart().series().stream()
                .filter(series -> series.name().equals(name) && series.form() == form)
                .flatMap(series -> series.points().stream())
                .toList();
    }

    /** The columns are the latency and, if the rows have a second value, the throughput. */
    private static Frame frame(String labels, Frame.Row... rows) {
        return Frame.of(
                List.of(labels.split(" ", -1)),
                List.of(P50, RATE).subList(0, rows[0].values().size()),
                List.of(rows));
    }

    private static Frame.Row row(String labels, Object... values) {
        List<@Nullable Record> cells = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof Number number) {
                cells.add(Double.isNaN(number.doubleValue()) ? null : Measured.of(number));
            } else {
                cells.add((Record) value);
            }
        }
        return new Frame.Row(List.of(labels.split(" ", -1)), cells, "");
    }

    private static Frame.Row marked(Frame.Row row, String verdict) {
        return new Frame.Row(row.labels(), row.values(), verdict);
    }

    private static Measured bound(double value) {
        return Measured.of(value).withLowerBound(true);
    }
}
