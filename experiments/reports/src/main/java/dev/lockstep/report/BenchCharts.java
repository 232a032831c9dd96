package dev.lockstep.report;

import dev.lockstep.bench.BenchGrades;
import dev.lockstep.bench.BenchSuite;
import dev.lockstep.bench.Grade;
import dev.lockstep.bench.ScalingGroup;
import dev.lockstep.page.Block;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.RunFigures;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The charts of a benchmark suite.
 *
 * @param cases the indices of the cases that ran
 */
record BenchCharts(BenchSuite suite, SweepResult result, BenchGrades grades, List<Integer> cases) {

    Chart byCategory() {
        List<String> categories = categories();
        List<Series> series = new ArrayList<>();
        for (Grade grade : Grade.values()) {
            List<Point> points = new ArrayList<>();
            for (String category : categories) {
                points.add(Point.of(count(cases(category), grade), points.size()));
            }
            series.add(new Series(grade.text(), Form.STACKED_BARS, points, BenchReport.tone(grade)));
        }
        return Chart.of(
                "Grades by category", ChartAxis.linear("cases", ""), ChartAxis.categories("", categories), series);
    }

    List<Block> of(String category) {
        List<Integer> cases = cases(category);
        List<String> names =
                cases.stream().map(index -> suite.cases().get(index).name()).toList();
        ChartAxis axis = ChartAxis.categories("", names);
        return List.of(
                Chart.of(
                        "Throughput",
                        ChartAxis.logarithmic("completed", "operations/s"),
                        axis,
                        List.of(series("operations/s", RunFigures.OPERATIONS_PER_SECOND, cases))),
                Chart.of(
                        "Latency",
                        ChartAxis.logarithmic("latency", "ms"),
                        axis,
                        List.of(
                                series("p50", RunFigures.LATENCY_P50, cases),
                                series("p99", RunFigures.LATENCY_P99, cases))));
    }

    static List<Block> scaling(List<ScalingGroup> groups) {
        List<Series> throughput = new ArrayList<>();
        List<Series> messages = new ArrayList<>();
        List<Block> blocks = new ArrayList<>();
        for (ScalingGroup group : groups) {
            throughput.add(overNodes(group, ScalingGroup.Row::operationsPerSecond));
            messages.add(overNodes(group, ScalingGroup.Row::messagesPerOperation));
        }
        ChartAxis nodes = ChartAxis.logarithmic("nodes", "");
        blocks.add(Chart.of("Throughput", nodes, ChartAxis.logarithmic("completed", "operations/s"), throughput));
        blocks.add(Chart.of("Messages per operation", nodes, ChartAxis.logarithmic("messages", ""), messages));

        return blocks;
    }

    private static Series overNodes(ScalingGroup group, ToDoubleFunction<ScalingGroup.Row> value) {
        List<Point> points = group.rows().stream()
                .map(row -> Point.of(row.nodes(), value.applyAsDouble(row)))
                .toList();
        return new Series(group.name(), Form.LINE, points);
    }

    private Series series(String name, String measure, List<Integer> cases) {
        List<Point> points = new ArrayList<>();
        for (int row = 0; row < cases.size(); row++) {
            Estimate estimate = result.cells().get(cases.get(row)).measures().get(measure);
            if (estimate != null) {
                points.add(new Point(estimate.mean(), row, estimate.low(), estimate.high()));
            }
        }
        return new Series(name, Form.POINTS, points);
    }

    List<String> categories() {
        return cases().stream()
                .map(index -> suite.cases().get(index).category())
                .distinct()
                .toList();
    }

    private List<Integer> cases(String category) {
        return cases().stream()
                .filter(index -> suite.cases().get(index).category().equals(category))
                .toList();
    }

    private long count(List<Integer> cases, Grade grade) {
        return cases.stream().filter(index -> grades.grade(index) == grade).count();
    }
}
