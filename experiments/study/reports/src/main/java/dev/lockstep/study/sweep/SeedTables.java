package dev.lockstep.study.sweep;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.measure.latency.Access;
import dev.lockstep.metric.MetricLabel;
import dev.lockstep.page.Prose;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.TimeCharts;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.Outcome;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.CellSample;
import dev.lockstep.sweep.Measured;
import dev.lockstep.sweep.QuantileEstimate;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.sweep.SweepRun;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** How the metrics of one cell vary over its seeds. Like the mean, each statistic is absent unless every seed has a value. */
final class SeedTables {

    /** This many runs place a curve within 2 percentage points of that of all seeds (Dvoretzky-Kiefer-Wolfowitz, 95 %). */
    static final int MAX_STREAMED = 5_000;

    /** With fewer seeds, a chart shows no more than the table does. */
    private static final int MIN_DRAWN = 5;

    /** With fewer values, the 99th percentile is about the maximum. */
    private static final int RUNS_FOR_P99 = 100;

    private static final List<String> PERCENTILES = List.of("1", "10", "25", "50", "75", "90", "95", "99", "99.9");

    private record Sample(long seed, Measured value) {}

    private record Range(Sample min, Sample max, boolean hasLowerBound) {
        Range span(Range later) {
            return new Range(
                    later.min.value.value() < min.value.value() ? later.min : min,
                    later.max.value.value() > max.value.value() ? later.max : max,
                    hasLowerBound || later.hasLowerBound);
        }
    }

    private final int maxKept;
    private final RunValues first = new RunValues();
    private final Map<String, Range> ranges = new HashMap<>();

    /** An experiment's own metrics, which are in no run. */
    private final Map<String, List<Measured>> own = new LinkedHashMap<>();

    /** The first run that failed, or else the first. */
    private @Nullable RunResult example;

    /** Creates tables that keep the values of this many runs. More runs have a range, but no percentiles. */
    SeedTables(int maxKept) {
        this.maxKept = maxKept;
    }

    void add(SweepRun run) {
        RunResult result = run.result();
        if (example == null || (example.held() && !result.held())) {
            example = result;
        }
        if (first.runs().size() < maxKept) {
            first.add(run.cell(), result, RunValues.verdict(result.verdict()));
        }
        CellSample.valuesOf(run).forEach((name, value) -> include(name, new Sample(result.seed(), value)));
    }

    void addOwn(String metric, List<Measured> values) {
        own.put(metric, values);
        ranges.remove(metric);
        values.forEach(value -> include(metric, new Sample(0, value)));
    }

    private void include(String metric, Sample sample) {
        ranges.merge(metric, new Range(sample, sample, sample.value.isLowerBound()), Range::span);
    }

    /** Adds the range and the distribution of the metrics of the table to the details, if there is one cell. */
    void addTo(Outcome outcome, CellTable cells, SweepResult result) {
        if (hasValues(result)) {
            outcome.detail("seeds", "Over the seeds", statistics(cells, result, cells.metrics(), true));
            draw(outcome, cells.metrics(), result.runs());
        }
    }

    private boolean hasValues(SweepResult result) {
        return first.runs().size() > 1 && result.failed() == 0;
    }

    /** Adds the same tables as a sweep does, but leads with the ranges. The details have those of all metrics. */
    void addTrials(Outcome outcome, CellTable cells, SweepResult result) {
        cells.addTo(outcome, !hasValues(result));
        if (hasValues(result)) {
            outcome.answer("seeds", statistics(cells, result, cells.metrics(), true));
            draw(outcome, cells.metrics(), result.runs());
            Stream<String> names = result.cells().get(0).coverage().keySet().stream()
                    .filter(name -> !Access.isLatencyMetric(name) && !own.containsKey(name));
            outcome.detail(
                    "metrics",
                    "All metrics",
                    statistics(cells, result, Frames.metrics(result.metrics(), names.toList()), false));
            addPercentiles(outcome, cells, result);
        }
        outcome.fields(ImmutableMap.of(
                "trials",
                result.runs(),
                "failedTrials",
                result.failed(),
                "violations",
                example == null ? List.of() : example.violations()));
        RunResult trial = example;
        if (trial != null && !trial.held()) {
            outcome.fields(Map.of("failedSeed", trial.seed()));
        }
        if (trial != null && trial.operations().invoked() > 0) {
            outcome.details()
                    .highlights(() -> List.of(new Prose("The trial with seed " + trial.seed() + ", over time:")))
                    .highlights(() -> new TimeCharts(trial).overview());
        }
        outcome.details()
                .scenario(
                        "This scenario and these seeds reproduce the fingerprint " + result.fingerprint() + ":",
                        result.cells().get(0).cell().scenario());
    }

    private Frame statistics(CellTable cells, SweepResult result, List<Metric> metrics, boolean hasTitles) {
        CellResult cell = result.cells().get(0);
        Function<Metric, Optional<Range>> range = metric -> Optional.ofNullable(ranges.get(metric.name()))
                .filter(any -> cell.measures().containsKey(metric.name()));
        FrameBuilder<Metric> table = Frame.rowsOf(metrics)
                .label("metric", metric -> hasTitles ? MetricLabel.of(metric).title() : metric.name())
                .number("mean", "mean", metric -> cells.mean(cell, metric.name()))
                .number("min", "min", metric -> range.apply(metric).map(known -> known.min.value));
        if (first.runs().size() == cell.runs()) {
            for (String percent : cell.runs() < RUNS_FOR_P99 ? List.of("50") : List.of("50", "99")) {
                table.number("p" + percent, "p" + percent, metric -> percentile(cell, metric, percent));
            }
        }
        return table.number(
                        "max",
                        "max",
                        metric -> range.apply(metric).map(known -> known.max.value.withLowerBound(known.hasLowerBound)))
                .text(
                        "worstSeed",
                        "worst seed",
                        metric -> range.apply(metric)
                                .map(known -> worstSeed(metric, known))
                                .orElse(""))
                .notes(hasTitles ? cells.legend() : List.of())
                .build();
    }

    /** Returns the first seed with the worst value. There is none without a direction, or if all values are equal. */
    private String worstSeed(Metric metric, Range range) {
        if (own.containsKey(metric.name()) || range.min.value.value() == range.max.value.value()) {
            return "";
        }
        return switch (metric.direction()) {
            case HIGHER -> Long.toString(range.min.seed);
            case LOWER -> Long.toString(range.max.seed);
            default -> "";
        };
    }

    private @Nullable Measured percentile(CellResult cell, Metric metric, String percent) {
        if (!cell.measures().containsKey(metric.name())) {
            return null;
        }
        List<Measured> values = own.containsKey(metric.name())
                ? own.get(metric.name())
                : first.runs().stream()
                        .map(run -> Objects.requireNonNull(run.get(metric.name())))
                        .toList();
        QuantileEstimate quantile = QuantileEstimate.of(values, Double.parseDouble(percent) / 100);
        return Measured.of(quantile.value()).withLowerBound(quantile.lowerBound());
    }

    private void addPercentiles(Outcome outcome, CellTable cells, SweepResult result) {
        if (!own.isEmpty()) {
            List<Metric> metrics = cells.metrics().stream()
                    .filter(metric -> own.containsKey(metric.name()))
                    .toList();
            Frame table = Frame.rowsOf(PERCENTILES)
                    .label("percentile", percent -> percent)
                    .numbers(
                            metrics,
                            (percent, metric) -> percentile(result.cells().get(0), metric, percent))
                    .build();
            outcome.detail("percentiles", "Percentiles of the trials", table).chartEach();
        }
    }

    private void draw(Outcome outcome, List<Metric> shown, long runs) {
        List<Metric> metrics =
                shown.stream().filter(metric -> !own.containsKey(metric.name())).toList();
        int kept = first.runs().size();
        if (kept >= MIN_DRAWN) {
            String sample = kept < runs ? "the first " + NumberFormats.integer(kept) + " of " : "";
            NamedTable table = outcome.figure(
                    "Cumulative distribution over " + sample + NumberFormats.counted(runs, "seed"),
                    Frame.rowsOf(first.runs())
                            .label(Frame.SEED, run -> run.seed)
                            .numbers(metrics, (run, metric) -> run.get(metric.name()))
                            .build());
            metrics.forEach(metric -> table.draw(NamedTable.Kind.DISTRIBUTION, null, metric.name()));
        }
    }
}
