package dev.lockstep.report;

import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.metric.MetricRecorder;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Page;
import dev.lockstep.page.PageFile;
import dev.lockstep.page.Point;
import dev.lockstep.page.Prose;
import dev.lockstep.page.Section;
import dev.lockstep.page.Series;
import dev.lockstep.protocol.Metric;
import dev.lockstep.sweep.ArmGrid;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.LogScale;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The formats of a query's unchanged table, which programs already read. They have no column of verdicts, and the page has only charts:
 * lines over time, or bars if there is one period.
 */
@Internal
public final class QueryFiles {
    private static final List<String> PERIOD = List.of(Frame.FROM, Frame.UNTIL);

    private final Frame means;

    /** The means of each period, by the name of their line. */
    private final Map<String, List<Frame.Row>> lines = new LinkedHashMap<>();

    private QueryFiles(Frame frame, String nameOfAll) {
        means = frame.means();
        means.groupsWithout(PERIOD).forEach((key, rows) -> {
            String name = nameOf(key, frame.parts());
            lines.put(name.isEmpty() ? nameOfAll : name, rows);
        });
    }

    /** Returns the {@link RecordedRuns#frame} of some runs as aligned text, followed by their notes. */
    public static String text(RecordedRuns runs, Frame frame) {
        return FrameFiles.bareText(frame, runs.notes());
    }

    /** Writes the {@link RecordedRuns#frame} of some runs atomically. */
    public static void write(RecordedRuns runs, Frame frame, Path file) {
        if (!Set.of("html", "md").contains(FrameFiles.extension(file))) {
            FrameFiles.write(frame, file, true);
            return;
        }
        String nameOfAll = runs.runs() == 1 ? "seed " + String.join("", frame.valuesOf(Frame.SEED)) : "mean";
        PageFile.write(new QueryFiles(frame, nameOfAll).page(runs), file);
    }

    private String nameOf(List<String> key, List<String> withinRun) {
        List<String> labels = means.without(PERIOD, means.labels());
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < key.size(); i++) {
            String label = labels.get(i);
            if (withinRun.contains(label)) {
                parts.add((label.equals("node") ? "node " : "") + key.get(i));
            } else if (!key.get(i).isEmpty()) {
                parts.add((label.equals(ArmGrid.ARM) ? "" : label + "=") + key.get(i));
            }
        }
        return String.join(", ", parts);
    }

    private Page page(RecordedRuns runs) {
        boolean isTimeline = means.labels().contains(Frame.FROM)
                && means.valuesOf(Frame.FROM).size() > 1;
        List<Block> blocks = new ArrayList<>(Lists.transform(means.problems(), Prose::new));
        means.notes().forEach(note -> blocks.add(new Prose(note)));
        for (Metric metric : means.metrics()) {
            blocks.add(
                    lines.isEmpty()
                            ? new Prose(metric + " has no rows.")
                            : isTimeline ? timeline(metric) : bars(metric));
        }
        String subtitle = NumberFormats.counted(runs.runs(), "run")
                + (runs.runs() > runs.cells()
                        ? ": means over the seeds with 95 % intervals, and gaps where a seed has no value"
                        : "");
        return new Page(
                means.title().isEmpty() ? "Query" : means.title(),
                subtitle,
                List.of(new Section(isTimeline ? "Timeline" : "Metrics", blocks)));
    }

    private Chart timeline(Metric metric) {
        MeanSeries points = MeanSeries.vertical(Form.BAND);
        lines.forEach((name, rows) -> rows.forEach(row -> {
            double until = seconds(row, Frame.UNTIL);
            double seconds = MetricRecorder.isGauge(metric) ? until : (seconds(row, Frame.FROM) + until) / 2;
            Estimate mean = row.estimate(means.columnOf(metric), metric);
            if (mean == null) {
                points.addGap(name, seconds);
            } else {
                points.add(name, seconds, mean);
            }
        }));
        List<Series> series = points.series();
        List<Double> values = series.stream()
                .flatMap(one -> one.points().stream())
                .map(Point::y)
                .toList();
        MetricLabel label = MetricLabel.of(metric);
        ChartAxis y = LogScale.suits(values, metric.unit() == Metric.Unit.FRACTION)
                ? ChartAxis.logarithmic(label.text(), label.unit())
                : ChartAxis.linear(label.text(), label.unit());
        return new Chart(label.text(), ChartAxis.linear("time", "s"), y, series, means.faults());
    }

    private double seconds(Frame.Row row, String label) {
        return Double.parseDouble(row.labels().get(means.labelOf(label)));
    }

    private Chart bars(Metric metric) {
        MetricLabel label = MetricLabel.of(metric);
        MeanSeries bars = MeanSeries.horizontal(Form.BARS);
        int place = 0;
        for (List<Frame.Row> rows : lines.values()) {
            Estimate mean = rows.get(0).estimate(means.columnOf(metric), metric);
            if (mean != null) {
                bars.add(label.text(), place, mean);
            }
            place++;
        }
        return Chart.of(
                label.text(),
                ChartAxis.linear(label.text(), label.unit()),
                ChartAxis.categories("", List.copyOf(lines.keySet())),
                bars.series());
    }
}
