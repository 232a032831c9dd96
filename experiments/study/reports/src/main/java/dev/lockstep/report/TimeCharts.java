package dev.lockstep.report;

import static dev.lockstep.node.TimeUnits.NANOS_PER_SECOND;

import dev.lockstep.data.NumberFormats;
import dev.lockstep.kernel.StopReason;
import dev.lockstep.measure.ClusterOverTime;
import dev.lockstep.measure.LatencyInterval;
import dev.lockstep.measure.LatencyOverTime;
import dev.lockstep.measure.cluster.LagOverTime;
import dev.lockstep.page.AxisRange;
import dev.lockstep.page.Band;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Series;
import dev.lockstep.realtime.ResourceFigure;
import dev.lockstep.realtime.ResourceSample;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Time-series charts of a run, with the windows of its first faults marked. */
public final class TimeCharts {

    private static final Map<ResourceFigure.Unit, String> RESOURCE_TITLES = new EnumMap<>(Map.of(
            ResourceFigure.Unit.CORES,
            "CPU",
            ResourceFigure.Unit.MEBIBYTES,
            "Memory",
            ResourceFigure.Unit.MEBIBYTES_PER_SECOND,
            "Allocation, disk and sockets",
            ResourceFigure.Unit.MILLIS_PER_SECOND,
            "Pauses, locks and JIT compilation",
            ResourceFigure.Unit.PER_SECOND,
            "Counts per second",
            ResourceFigure.Unit.NUMBER,
            "Threads, files, connections and load",
            ResourceFigure.Unit.MICROS_PER_OPERATION,
            "CPU per operation, with the warm-up",
            ResourceFigure.Unit.BYTES_PER_OPERATION,
            "Bytes per operation",
            ResourceFigure.Unit.PER_OPERATION,
            "Counts per operation",
            ResourceFigure.Unit.MILLIS,
            "Latency of operations and disk syncs"));

    /** More columns would be too narrow to see. */
    private static final int MAX_COLUMNS = 600;

    /** Shorter runs are plotted by their latency intervals, which are shorter than a second. */
    private static final int MIN_SECONDS = 20;

    private final RunResult result;
    private final ChartAxis time;
    private final double secondsPerUnit;
    private final List<Band> bands;

    /** Creates the charts of a run in virtual time. */
    public TimeCharts(RunResult result) {
        this(result, "virtual time");
    }

    /** Creates the charts of a run, with {@code clock} as the name of the time axis. */
    public TimeCharts(RunResult result, String clock) {
        this.result = result;
        double seconds = result.virtualSeconds();
        String unit = seconds > 36_000 ? "h" : seconds > 600 ? "min" : "s";
        this.secondsPerUnit = unit.equals("h") ? 3_600 : unit.equals("min") ? 60 : 1;
        ChartAxis ofData = ChartAxis.linear(clock, unit);
        boolean isStopped = result.stopped().equals(StopReason.STOPPED.name()) && seconds > 0;
        this.time = isStopped ? ofData.within(new AxisRange(0, roundedUp(seconds / secondsPerUnit))) : ofData;
        this.bands = Band.condensed(FaultRows.of(result.faults()).stream()
                .map(fault -> new Band(
                        fault.fault(), fault.fromSeconds() / secondsPerUnit, fault.untilSeconds() / secondsPerUnit))
                .toList());
    }

    /** The end of an axis is also a label, so it has three digits. */
    private static double roundedUp(double end) {
        return BigDecimal.valueOf(end)
                .round(new MathContext(3, RoundingMode.UP))
                .doubleValue();
    }

    /** Converts seconds to the unit of the time axis. */
    double coordinate(double seconds) {
        return seconds / secondsPerUnit;
    }

    /** Plots one series against time. */
    Chart chart(String title, ChartAxis axis, Series series) {
        return new Chart(title, time, axis, List.of(series), bands);
    }

    /** Plots a value that changes at the given points, until the end of the run. */
    Chart stepChart(ChartAxis axis, List<Point> points) {
        return chart(axis.name(), axis, steps("set", new ArrayList<>(points), result.virtualSeconds()));
    }

    /** Returns throughput and latency side by side. Without operations there is nothing to plot, so it lists the faults. */
    public List<Block> overview() {
        return overview(0);
    }

    /** Returns the overview of a run whose warm-up was not measured. */
    public List<Block> overview(double measuredFromSeconds) {
        List<Block> blocks = new ArrayList<>();
        if (result.operations().invoked() > 0) {
            Stream<Chart> charts = result.wholeRunLatency().count() == 0
                    ? Stream.of(throughput())
                    : Stream.of(throughput(), latency());
            blocks.addAll(Report.inGrid(
                    charts.map(chart -> afterWarmUp(chart, measuredFromSeconds)).toList()));
        } else {
            if (!RunReport.isApplication(result)) {
                blocks.add(new Prose("There were no client operations, so throughput and latency were not measured."));
            }
            List<FaultWindow> faults = FaultRows.of(result.faults());
            if (!faults.isEmpty()) {
                TextTable table = new TextTable().text("fault");
                faults.stream().limit(Timeline.MAX_FAULTS).forEach(fault -> table.row(fault.fault()));
                blocks.add(table.toTable());
            }
            if (faults.size() > Timeline.MAX_FAULTS) {
                blocks.add(new Prose("The first " + Timeline.MAX_FAULTS + " of " + ReportNumbers.integer(faults.size())
                        + " faults are shown."));
            }
        }
        return blocks;
    }

    /** Shades the warm-up, and leaves a gap where it would appear as zero. */
    private Chart afterWarmUp(Chart chart, double seconds) {
        List<Series> series = new ArrayList<>();
        for (Series one : chart.series()) {
            List<Point> points = one.points().stream()
                    .map(point ->
                            point.x() < coordinate(seconds) && point.y() == 0 ? Point.of(point.x(), Double.NaN) : point)
                    .toList();
            series.add(new Series(one.name(), one.form(), points));
        }
        return new Chart(chart.title(), chart.x(), chart.y(), series, withWarmUp(seconds));
    }

    private List<Band> withWarmUp(double seconds) {
        List<Band> marks = new ArrayList<>(bands);
        if (seconds > 0) {
            marks.add(new Band("warm-up", 0, coordinate(seconds)));
        }
        return marks;
    }

    /** Plots the highest lag in each interval; there is no chart if lag was not measured. */
    List<Chart> replicaLag(LagOverTime lag) {
        List<Series> series = new ArrayList<>();
        lag.series().forEach((name, values) -> {
            List<Point> points = new ArrayList<>();
            for (long value : values) {
                double middle = Math.min((points.size() + 0.5) * lag.intervalSeconds(), result.virtualSeconds());
                points.add(Point.of(coordinate(middle), (double) value));
            }
            // a run that was stopped early may have too few samples for a line
            series.add(new Series(name, points.size() == 1 ? Form.POINTS : Form.LINE, points));
        });
        return series.isEmpty()
                ? List.of()
                : List.of(new Chart("Replica lag", time, ChartAxis.linear("entries behind", ""), series, bands));
    }

    /** Plots the most groups that were unavailable at once in each interval. */
    Chart unavailableGroups(ClusterOverTime overTime) {
        List<Point> points = new ArrayList<>();
        for (int groups : overTime.unavailableGroups()) {
            points.add(Point.of(coordinate(points.size() * overTime.groupIntervalSeconds()), groups));
        }
        Series series = steps("unavailable", points, result.virtualSeconds());
        return chart("Unavailable groups", ChartAxis.linear("groups", ""), series);
    }

    /** Returns a time axis with one category per interval, named after its start. */
    ChartAxis intervals(int count, double seconds) {
        return ChartAxis.categories(
                time.name() + " (" + time.unit() + ")",
                IntStream.range(0, count)
                        .mapToObj(interval -> NumberFormats.significant(coordinate(interval * seconds), 3))
                        .toList());
    }

    /** Plots the successful operations per second of several runs, by their names. */
    public static Chart throughputs(Map<String, RunResult> runs) {
        ChartAxis time = ChartAxis.linear("time", "s");
        List<Series> series = new ArrayList<>();
        runs.forEach((name, run) -> {
            TimeCharts charts = new TimeCharts(run);
            List<Point> points = charts.throughput().series().getFirst().points().stream()
                    .map(point -> Point.of(point.x() * charts.secondsPerUnit, point.y()))
                    .toList();
            series.add(new Series(name, Form.STEP, points));
        });
        return Chart.of("Throughput", time, ChartAxis.linear("operations", "1/s"), series);
    }

    /** Plots successful operations per second, and unsuccessful ones if there were any. */
    Chart throughput() {
        LatencyOverTime overTime = result.latencyOverTime();
        List<Series> series = new ArrayList<>();
        if (result.succeededPerSecond().size() < MIN_SECONDS) {
            series.add(rate("ok", overTime, LatencyInterval::succeeded));
        } else {
            series.addAll(succeeded());
        }
        if (overTime.intervals().stream().anyMatch(interval -> interval.unsuccessful() > 0)) {
            series.add(rate("failed or abandoned", overTime, LatencyInterval::unsuccessful));
        }
        return new Chart("Throughput", time, ChartAxis.linear("operations", "1/s"), series, bands);
    }

    /** Plots the latency of the operations that ended in each interval. */
    private Chart latency() {
        List<Series> series = List.of(
                latency("p50", LatencyInterval::p50Millis),
                latency("p99", LatencyInterval::p99Millis),
                latency("max", LatencyInterval::maxMillis));
        return new Chart("Latency", time, ChartAxis.logarithmic("latency", "ms"), series, bands);
    }

    /** Returns the mean of each column and, if a column has several seconds, the worst: a mean hides short outages. */
    private List<Series> succeeded() {
        ThroughputBars bars = ThroughputBars.of(result);
        List<Point> worst = new ArrayList<>();
        List<Long> perSecond = result.succeededPerSecond();
        int secondsPerColumn = Math.ceilDiv(perSecond.size(), MAX_COLUMNS);
        List<Point> points = new ArrayList<>();
        for (int from = 0; from < perSecond.size(); from += secondsPerColumn) {
            int until = Math.min(perSecond.size(), from + secondsPerColumn);
            double mean = perSecond.subList(from, until).stream()
                    .mapToLong(Long::longValue)
                    .average()
                    .orElse(0);
            points.add(Point.of(from / secondsPerUnit, mean));
            worst.add(Point.of(from / secondsPerUnit, Math.min(mean, bars.worstRate(from, until))));
        }
        Series means = rateSteps("ok", withWholeLastStep(points, perSecond.size()), perSecond.size());
        return secondsPerColumn == 1
                ? List.of(means)
                : List.of(means, rateSteps("ok" + bars.statistic(secondsPerColumn), worst, perSecond.size()));
    }

    private Series rate(String name, LatencyOverTime overTime, ToDoubleFunction<LatencyInterval> count) {
        double seconds = overTime.intervalSeconds();
        List<Point> points = new ArrayList<>();
        for (LatencyInterval interval : overTime.intervals()) {
            points.add(Point.of(points.size() * seconds / secondsPerUnit, count.applyAsDouble(interval) / seconds));
        }
        double recordedSeconds = points.size() * seconds;
        return rateSteps(name, withWholeLastStep(points, recordedSeconds), recordedSeconds);
    }

    /**
     * Corrects a last step that reaches beyond the end of the run, whose rate would look like a drop. It joins the step before it, because
     * its own time may be too short to have a rate.
     */
    private List<Point> withWholeLastStep(List<Point> rates, double recordedSeconds) {
        double recorded = coordinate(recordedSeconds);
        double end = coordinate(result.virtualSeconds());
        if (rates.isEmpty() || recorded <= end || end <= rates.getFirst().x()) {
            return rates;
        }
        Point last = rates.removeLast();
        Point first = rates.isEmpty() ? last : rates.removeLast();
        double count = first.y() * (last.x() - first.x()) + last.y() * (recorded - last.x());
        rates.add(Point.of(first.x(), end > first.x() ? count / (end - first.x()) : first.y()));
        return rates;
    }

    /** Extends a rate with zero to the end of the run, because the recorded intervals end with the last completion. */
    private Series rateSteps(String name, List<Point> points, double recordedSeconds) {
        // a stored result may lack its intervals
        boolean isRecorded = !points.isEmpty() || result.operations().succeeded() == 0;
        if (isRecorded
                && result.virtualSeconds() - recordedSeconds
                        >= result.latencyOverTime().intervalSeconds()) {
            points.add(Point.of(coordinate(recordedSeconds), 0));
            return steps(name, points, result.virtualSeconds());
        }
        return steps(name, points, Math.min(recordedSeconds, result.virtualSeconds()));
    }

    /** Returns a step series whose last step extends to the end. */
    private Series steps(String name, List<Point> points, double endSeconds) {
        if (!points.isEmpty()) {
            points.add(Point.of(endSeconds / secondsPerUnit, points.getLast().y()));
        }
        return new Series(name, Form.STEP, points);
    }

    private Series latency(String name, Function<LatencyInterval, @Nullable Double> millis) {
        double seconds = result.latencyOverTime().intervalSeconds();
        List<Point> points = new ArrayList<>();
        for (LatencyInterval interval : result.latencyOverTime().intervals()) {
            Double value = millis.apply(interval);
            double middle = Math.min((points.size() + 0.5) * seconds, result.virtualSeconds());
            points.add(Point.of(middle / secondsPerUnit, value == null ? Double.NaN : value));
        }
        if (points.size() * seconds < result.virtualSeconds()) {
            // a gap keeps the rest of the run on the axis
            points.add(Point.of(coordinate(result.virtualSeconds()), Double.NaN));
        }
        return new Series(name, Form.LINE, points);
    }

    /** Plots the resource usage of a run on real threads, with one chart per unit. */
    public List<Block> resources(List<ResourceSample> samples, double measuredFromSeconds) {
        List<Band> marks = withWarmUp(measuredFromSeconds);
        List<Block> blocks = new ArrayList<>();
        RESOURCE_TITLES.forEach((unit, title) -> {
            List<Series> series = new ArrayList<>();
            for (ResourceFigure metric : ResourceFigure.values()) {
                if (metric.unit() == unit
                        && samples.stream().anyMatch(sample -> sample.figures().containsKey(metric))) {
                    series.add(series(metric, samples));
                }
            }
            if (!series.isEmpty()) {
                ChartAxis axis = unit == ResourceFigure.Unit.PER_SECOND
                                || unit == ResourceFigure.Unit.MILLIS_PER_SECOND
                                || unit == ResourceFigure.Unit.MILLIS
                                || unit.isPerOperation()
                        ? ChartAxis.logarithmic(unit.text(), "")
                        : ChartAxis.linear(unit.text(), "");
                blocks.add(new Chart(title, time, axis, series, marks));
            }
        });
        return blocks;
    }

    /** Plots a resource during the measurement, divided by a number such as that of the replicas, unless no sample has it. */
    public Optional<Chart> resource(String title, ResourceFigure figure, int divisor, RealResult real) {
        // the costs of the warm-up would dwarf the rest
        List<ResourceSample> samples = real.samples().stream()
                .filter(sample -> sample.atNanos() / NANOS_PER_SECOND - 1 >= real.measuredFromSeconds())
                .toList();
        List<Point> points = series(figure, samples).points().stream()
                .map(point -> Point.of(point.x(), point.y() / divisor))
                .toList();
        ChartAxis y = ChartAxis.linear(title, figure.unit().text());
        return points.isEmpty() ? Optional.empty() : Optional.of(chart(title, y, new Series(title, Form.LINE, points)));
    }

    private Series series(ResourceFigure metric, List<ResourceSample> samples) {
        List<Point> points = new ArrayList<>();
        for (ResourceSample sample : samples) {
            Double value = sample.figures().get(metric);
            // skip missing samples instead of leaving a gap: the live heap is known only after a collection
            if (value != null) {
                points.add(Point.of(coordinate(sample.atNanos() / NANOS_PER_SECOND), value));
            }
        }
        return new Series(metric.label(), Form.LINE, points);
    }
}
