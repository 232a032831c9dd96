package dev.lockstep.views.chart;

import dev.lockstep.data.InvalidInputException;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Scale;
import dev.lockstep.page.Series;
import dev.lockstep.results.DeadlineText;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameNames;
import dev.lockstep.sweep.Measured;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;

/**
 * Draws cumulative distributions over seeds, periods and requests.
 *
 * <p>A long curve omits steps. Each step that remains is exact. Between them, the curve is too low by less than 0.2 % of the values, and by
 * less than 1 % of those on the nearer side. So the 200 highest and lowest are exact, which includes p99.99 of a million, and a curve has
 * about 2,000 points. With more than four curves, these errors grow with their number, up to tenfold, so that the file does not.
 */
public final class DistributionPlot {
    private static final List<String> POOLED = List.of(Frame.SEED, Frame.REQUEST, Frame.FROM, Frame.UNTIL);
    private static final double ERROR_OF_ALL = 0.002;
    private static final double ERROR_OF_TAIL = 0.01;
    private static final double FINE_CURVES = 4;
    private static final double MAX_COARSENESS = 10;
    private static final int MAX_CAPTIONS = 3;

    private DistributionPlot() {}

    /** The values of one curve. */
    public static final class Sample {
        private final double[] sorted;
        private final IntToLongFunction rank;
        private final long lowerBounds;
        private final long absent;

        /** Creates a sample in which {@code rank} gives the number of values up to and including an index of {@code sorted}. */
        public Sample(double[] sorted, IntToLongFunction rank, long lowerBounds, long absent) {
            this.sorted = sorted;
            this.rank = rank;
            this.lowerBounds = lowerBounds;
            this.absent = absent;
        }

        private static Sample of(List<Frame.Row> rows, int column) {
            List<Measured> present = rows.stream()
                    .flatMap(row -> row.values().get(column) instanceof Measured one && Double.isFinite(one.value())
                            ? Stream.of(one)
                            : Stream.empty())
                    .toList();
            double[] sorted = present.stream()
                    .filter(one -> !one.isLowerBound())
                    .mapToDouble(Measured::value)
                    .sorted()
                    .toArray();
            return new Sample(sorted, i -> i + 1L, present.size() - sorted.length, rows.size() - present.size());
        }

        private long exact() {
            return sorted.length == 0 ? 0 : rank.applyAsLong(sorted.length - 1);
        }

        private long all() {
            return exact() + lowerBounds + absent;
        }
    }

    public static DataCharts.Plot of(Frame table, MetricAxis x) {
        return of(table, x, Map.of());
    }

    /** Draws the samples that are given for the labels of a curve, and otherwise the values of its rows. */
    public static DataCharts.Plot of(Frame table, MetricAxis x, Map<List<String>, Sample> samples) {
        if (!table.isByRun()) {
            throw new InvalidInputException(
                    "a distribution must be drawn from a table with a row for each seed, not from means or quantiles");
        }
        x.metrics().forEach(table::columnOf);
        String noun = table.labels().contains(Frame.REQUEST)
                ? table.heading(Frame.REQUEST)
                : table.labels().contains(Frame.FROM) ? "period" : "run";
        Map<List<String>, List<Frame.Row>> groups = table.groupsWithout(POOLED);
        double coarseness = Math.clamp(groups.size() * x.metrics().size() / FINE_CURVES, 1, MAX_COARSENESS);
        FrameNames names = new FrameNames(table);
        List<Series> series = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        List<Shortfall> bounds = new ArrayList<>();
        groups.forEach((key, rows) -> x.metrics().forEach(metric -> {
            String name = x.lineName(names.rows(table.without(POOLED, table.labels()), key), metric);
            Sample sample = samples.containsKey(key) ? samples.get(key) : Sample.of(rows, table.columnOf(metric));
            series.add(new Series(name, Form.STEP, steps(sample, coarseness)));
            if (sample.lowerBounds > 0) {
                bounds.add(new Shortfall(name, sample));
            } else if (sample.absent > 0) {
                notes.add(new Shortfall(name, sample).text(noun));
            }
        }));
        ChartAxis axis = x.axis();
        // an axis that ended with the curves would hide that they end below 1
        ChartAxis fraction = ChartAxis.linear("cumulative fraction of " + NumberFormats.plural(noun), "")
                .withTicks(List.of(0, 1));
        notes.addAll(DeadlineText.legend(table, x.metrics()));
        return new DataCharts.Plot(
                Chart.of(axis.name(), axis, fraction, series), PlotNotes.of(table, captions(bounds, noun), notes));
    }

    /** A curve that ends below 1. */
    private record Shortfall(String name, Sample sample) {

        double fraction() {
            return 1 - (double) sample.exact() / sample.all();
        }

        String text(String noun) {
            return name + " ends below 1: " + missing(sample.lowerBounds, sample.absent, sample.all(), noun);
        }
    }

    /** Returns a caption for each curve, or if they are many, for the lowest and for all others. */
    private static List<String> captions(List<Shortfall> curves, String noun) {
        if (curves.size() <= MAX_CAPTIONS) {
            return curves.stream().map(curve -> curve.text(noun)).toList();
        }
        List<Shortfall> lowestFirst = curves.stream()
                .sorted(Comparator.comparingDouble(Shortfall::fraction).reversed())
                .toList();
        return List.of(
                lowestFirst.getFirst().text(noun),
                NumberFormats.counted(curves.size() - 1, "more curve") + " end below 1 for the same reason, by up to "
                        + NumberFormats.significant(100 * lowestFirst.get(1).fraction(), 2) + " %.");
    }

    /** Returns a note for each curve that has values at or below 0 on a logarithmic x axis. */
    static List<String> omitted(Chart chart) {
        List<String> notes = new ArrayList<>();
        for (Series curve : chart.series()) {
            double fraction = omitted(chart, curve);
            if (fraction > 0) {
                notes.add(curve.name() + ": the logarithmic axis omits the "
                        + NumberFormats.significant(100 * fraction, 4) + " % at or below zero.");
            }
        }
        return notes;
    }

    private static double omitted(Chart chart, Series curve) {
        return curve.form() != Form.STEP || chart.x().scale() != Scale.LOGARITHMIC
                ? 0
                : curve.points().stream()
                        .filter(point -> point.x() <= 0)
                        .mapToDouble(Point::y)
                        .max()
                        .orElse(0);
    }

    /** Removes the steps that logarithmic axes cannot show. The chart would count them as points, although one step may have most values. */
    static Chart visible(Chart chart) {
        return new Chart(
                chart.title(),
                chart.x(),
                chart.y(),
                chart.series().stream()
                        .map(one -> one.form() == Form.STEP ? visible(chart, one) : one)
                        .toList(),
                chart.bands());
    }

    private static Series visible(Chart chart, Series curve) {
        List<Point> steps = new ArrayList<>(curve.points());
        double omitted = omitted(chart, curve);
        steps.removeIf(
                point -> (omitted > 0 && point.x() <= 0) || (chart.y().scale() == Scale.LOGARITHMIC && point.y() == 0));
        if (omitted > 0 && !steps.isEmpty()) {
            steps.add(0, Point.of(steps.get(0).x(), omitted));
        }
        return new Series(curve.name(), curve.form(), steps, curve.tone());
    }

    private static String missing(long bounds, long absent, long all, String noun) {
        List<String> parts = new ArrayList<>();
        if (bounds > 0) {
            String some = NumberFormats.countedOf(bounds, all, noun);
            parts.add(
                    switch (noun) {
                        case "delivery" -> some + " never happened";
                        case Frame.REQUEST -> some + " went unanswered or failed";
                        default -> "only a lower bound in " + some;
                    });
        }
        if (absent > 0) {
            parts.add("no value in " + NumberFormats.countedOf(absent, all, noun));
        }
        return String.join(", and ", parts) + ".";
    }

    /** Equal values make one step. The steps on both sides of 0 remain, because a logarithmic axis starts between them. */
    private static List<Point> steps(Sample sample, double coarseness) {
        double[] sorted = sample.sorted;
        long exact = sample.exact();
        List<Point> steps = new ArrayList<>();
        long drawn = 0;
        double previous = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < sorted.length; i++) {
            double value = sorted[i];
            double next = i + 1 < sorted.length ? sorted[i + 1] : Double.POSITIVE_INFINITY;
            if (next == value) {
                continue;
            }
            if (steps.isEmpty()) {
                steps.add(Point.of(value, 0));
            }
            long rank = sample.rank.applyAsLong(i);
            long tail = Math.min(rank, exact - rank);
            double stride = Math.floor(coarseness * Math.min(ERROR_OF_ALL * exact, ERROR_OF_TAIL * tail));
            if (drawn == 0 || rank - drawn >= stride || (previous <= 0 && next > 0)) {
                steps.add(Point.of(value, (double) rank / sample.all()));
                drawn = rank;
            }
            previous = value;
        }
        return steps;
    }
}
