package dev.lockstep.history.report;

import com.google.common.base.Joiner;
import dev.lockstep.history.Period;
import dev.lockstep.history.Trend;
import dev.lockstep.history.TrendAlert;
import dev.lockstep.history.TrendPoint;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Tone;
import dev.lockstep.protocol.Metric;
import dev.lockstep.report.Sparkline;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameText;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import dev.lockstep.study.Warnings;
import dev.lockstep.views.OutcomeText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The outcome of {@code history trends}. Each trend has a table with a row per period, a sparkline per metric, and alerts. */
public final class TrendReport {

    private static final double PERCENT = 100;

    private TrendReport() {}

    /** Returns the outcome for the trends of some days, with a column for each metric. */
    public static Outcome of(List<Trend> trends, List<Metric> metrics, Period period, int days) {
        String unit = period.name().toLowerCase(Locale.ROOT);
        String span = "the last " + ReportNumbers.counted(days, "day");
        Outcome outcome = new Outcome("Trends").json(() -> Map.of("trends", trends));
        outcome.summary().setUp(span + ", by " + unit);
        if (trends.isEmpty()) {
            outcome.summary().answer(List.of("no run of " + span + " matches"));
        } else {
            outcome.answer("trends", overview(trends, unit));
        }
        trends.forEach(trend -> add(trend, metrics, outcome));
        return outcome;
    }

    private static Frame overview(List<Trend> trends, String unit) {
        return Frame.rowsOf(trends)
                .label("trend", TrendReport::title)
                .number("periods", "periods", trend -> trend.points().size())
                .number(
                        "runs",
                        "runs",
                        trend -> trend.points().stream()
                                .mapToLong(TrendPoint::runs)
                                .sum())
                .number("alerts", "alerts", trend -> trend.alerts().size())
                .text("latest", "in the latest period", trend -> Joiner.on(", ").join(trend.latestRules()))
                .note("a value is the mean of the runs of a " + unit
                        + ", if all have it, or the best value of a search")
                .build();
    }

    private static void add(Trend trend, List<Metric> metrics, Outcome outcome) {
        Frame periods = Frame.rowsOf(trend.points())
                .label("period", TrendPoint::from)
                .number("runs", "runs", TrendPoint::runs)
                .number("failed", "failed", TrendPoint::failed)
                .numbers(metrics, TrendReport::value)
                .build();
        outcome.detail(title(trend), "", periods).unlisted();
        TextTable table = FrameText.table(periods);
        if (trend.points().size() > 1) {
            table.row(Stream.concat(Stream.of("", "", ""), metrics.stream().map(metric -> bars(trend, metric)))
                    .toArray(String[]::new));
        }
        outcome.details()
                .section(title(trend))
                .pageOnly(() -> TrendChart.of(trend))
                .pageOnly(table::toTable)
                .gap()
                .textOnly(List.of("scenario " + title(trend)))
                .textOnly(OutcomeText.lines(table))
                .prose(FrameText.legend(periods));
        trend.alerts()
                .forEach(alert ->
                        outcome.details().add(Facts.of(new Fact(alert.rule().name(), text(alert)))));
        outcome.details().prose(Warnings.lines(trend.warnings()));
    }

    /** Returns the scenario, its parameters and its clock. */
    static String title(Trend trend) {
        String parameters = SessionReport.parameters(trend.parameters());
        return trend.scenario()
                + (parameters.isEmpty() ? "" : "   " + parameters)
                + (trend.clock().equals("virtual") ? "" : "   on real threads");
    }

    private static @Nullable Object value(TrendPoint point, Metric metric) {
        Long withValue = point.partial().get(metric.name());
        return withValue == null
                ? StoredMetrics.marked(
                        point.means().get(metric.name()), point.lowerBounds().containsKey(metric.name()))
                : new Frame.Text(ReportNumbers.NONE + ReportNumbers.coverage(withValue, point.runs()), Tone.WARNING);
    }

    /** Describes an alert in one sentence. */
    private static String text(TrendAlert alert) {
        return switch (alert.rule()) {
            case OUTLIERS ->
                alert.from() + ": the 95th percentile of latency, "
                        + ReportNumbers.hundredths(alert.value()) + " ms, is "
                        + ReportNumbers.hundredths(alert.value() / alert.reference()) + " times the mean";
            case ERRORS ->
                alert.from() + ": " + percent(alert.value()) + " of the operations failed, more than "
                        + percent(alert.reference());
            case WORSE, CHANGED -> change(alert);
            case REVISION -> change(alert) + ", across a change of the runtime revision";
            case MISSING ->
                alert.from() + ": " + alert.measure() + " has a value in " + percent(alert.value())
                        + " of the runs, down from " + percent(alert.reference());
        };
    }

    private static String change(TrendAlert alert) {
        double fraction =
                alert.reference() == 0 ? Double.NaN : (alert.value() - alert.reference()) / Math.abs(alert.reference());
        String by = Double.isNaN(fraction)
                ? "was 0 in the previous period"
                : String.format(Locale.ROOT, "%+.1f %% compared with the previous period", PERCENT * fraction);
        return alert.from() + ": " + alert.measure() + " " + by + ", " + ReportNumbers.of(alert.reference()) + " -> "
                + ReportNumbers.of(alert.value());
    }

    private static String percent(double fraction) {
        return String.format(Locale.ROOT, "%.2f %%", PERCENT * fraction);
    }

    private static String bars(Trend trend, Metric metric) {
        List<@Nullable Double> values = new ArrayList<>();
        trend.points()
                .forEach(point -> values.add(
                        point.lowerBounds().containsKey(metric.name())
                                ? null
                                : point.means().get(metric.name())));
        return Sparkline.of(values);
    }
}
