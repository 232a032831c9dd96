package dev.lockstep.study.sweep;

import com.google.common.collect.Lists;
import dev.lockstep.analysis.CellEstimates;
import dev.lockstep.analysis.ParetoFront;
import dev.lockstep.analysis.Precision;
import dev.lockstep.analysis.Sensitivity;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.MetricLabels;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.Outcome;
import dev.lockstep.study.Frames;
import dev.lockstep.study.Warnings;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.Interval;
import dev.lockstep.sweep.QuantileEstimate;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The optional analyses of a sweep: its precision, further intervals, sensitivity and the Pareto front. */
record AnalysisTables(SweepResult result, MetricRegistry known, SweepAnalysis analysis) {

    private static final double PERCENT = 100;

    /** A source of the variance of a metric: a parameter, the interactions or the seeds. */
    private record Source(
            String metric,
            String name,
            @Nullable Double alone,
            @Nullable Double withOthers) {}

    void addTo(Outcome outcome) {
        analysis.precision()
                .map(Precision::outcome)
                .ifPresent(lines ->
                        outcome.fields(Map.of("until", lines)).summary().answer(lines));
        if (!analysis.estimates().isEmpty()) {
            outcome.answer("estimates", estimates());
        }
        List<Sensitivity> sensitivities = analysis.sensitivities();
        if (!sensitivities.isEmpty()) {
            outcome.answer("sensitivity", sensitivity(sensitivities));
        }
        analysis.front().ifPresent(front -> addFront(outcome, front));
    }

    private String title(String metric) {
        return new MetricLabels(known).title(metric);
    }

    private Frame estimates() {
        FrameBuilder<CellEstimates> table = Frames.byCell(
                        result.plan().cells(), analysis.estimates(), CellEstimates::cell)
                .label("metric", row -> title(row.measure()));
        if (analysis.questions().isBootstrap()) {
            table.number("bootstrap", "bootstrap", this::bootstrap)
                    .note("bootstrap: the interval of the mean by BCa, which allows for skew, instead of Student's t");
        }
        List<Double> levels = analysis.questions().quantiles();
        for (double level : levels) {
            table.number(
                    "quantile" + level,
                    "quantile " + level,
                    row -> quantile(row, row.quantiles().get(levels.indexOf(level))));
        }
        if (!levels.isEmpty()) {
            table.note("the interval of a quantile over the seeds requires "
                    + String.join(
                            ", ",
                            Lists.transform(
                                    levels, level -> QuantileEstimate.runsNeeded(level) + " runs for " + level)));
        }
        return table.build();
    }

    private Estimate mean(CellEstimates row) {
        return Objects.requireNonNull(
                result.cells().get(row.cell().index()).measures().get(row.measure()));
    }

    private @Nullable Estimate bootstrap(CellEstimates row) {
        Estimate mean = mean(row);
        Interval interval = row.bootstrap();
        return interval == null
                ? null
                : interval.around(mean.mean(), mean.runs()).marked(null, mean.unreliable());
    }

    private Estimate quantile(CellEstimates row, QuantileEstimate quantile) {
        return quantile.estimate(mean(row).runs(), mean(row).unreliable());
    }

    private Frame sensitivity(List<Sensitivity> all) {
        List<Source> sources = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Sensitivity one : all) {
            String metric = title(one.measure());
            one.parameters()
                    .forEach(effect ->
                            sources.add(new Source(metric, effect.path(), effect.alone(), effect.withOthers())));
            if (one.interplay() != null && one.parameters().size() > 1) {
                sources.add(new Source(metric, "interactions", one.interplay(), null));
            }
            sources.add(new Source(metric, "seeds", one.chance(), null));
            if (result.cells().stream()
                    .map(cell -> cell.measures().get(one.measure()))
                    .anyMatch(mean -> mean != null && mean.isLowerBound())) {
                notes.add("some values of " + metric + " are only lower bounds");
            }
        }
        return Frame.rowsOf(sources)
                .label("metric", Source::metric)
                .label("parameter", Source::name)
                .number("firstOrder", "first-order (%)", source -> percent(source.alone))
                .number("total", "total (%)", source -> percent(source.withOthers))
                .note(
                        "Sobol indices: the fraction of the variance over all cells and seeds that a parameter explains alone (first-order) and including its interactions (total); seeds: random noise")
                .notes(notes)
                .build();
    }

    private static @Nullable Double percent(@Nullable Double fraction) {
        return fraction == null ? null : (Double) (Math.rint(10 * PERCENT * fraction) / 10);
    }

    private void addFront(Outcome outcome, ParetoFront front) {
        Metric first = known.require(front.first().measure().name());
        Metric second = known.require(front.second().measure().name());
        Predicate<ParetoFront.Point> isBehind = point -> point.place() == ParetoFront.Place.BEHIND;
        List<ParetoFront.Point> best =
                front.points().stream().filter(isBehind.negate()).toList();
        List<ParetoFront.Point> all = Stream.concat(
                        best.stream(), front.points().stream().filter(isBehind))
                .toList();
        FrameBuilder<ParetoFront.Point> table = Frames.byCell(result.plan().cells(), all, ParetoFront.Point::cell)
                .number(first, ParetoFront.Point::first)
                .number(second, ParetoFront.Point::second)
                .text("front", "front", AnalysisTables::place)
                .note("front: no cell has both " + front.first().text() + " and "
                        + front.second().text());
        if (best.stream().anyMatch(point -> point.place() == ParetoFront.Place.PERHAPS)) {
            table.note(
                    "possibly: not significantly dominated (95 % confidence, paired by seed), but has worse means or lower bounds");
        }
        outcome.answer("pareto", "Dominated cells", table.build(), best.size());
        outcome.summary().answer(Warnings.lines(front.warnings()));
        outcome.figure(
                        "Pareto front",
                        Frame.rowsOf(front.points())
                                .label("front", AnalysisTables::place)
                                .number(first, ParetoFront.Point::first)
                                .number(second, ParetoFront.Point::second)
                                .build())
                .chartOver(first.name(), second.name());
    }

    private static String place(ParetoFront.Point point) {
        return switch (point.place()) {
            case FRONT -> "yes";
            case PERHAPS -> "possibly";
            case BEHIND -> "no";
        };
    }
}
