package dev.lockstep.report;

import com.google.common.base.Strings;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.scenario.Violation;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The report that compares a prediction with the measurement on real threads. */
@Internal
public final class PredictionReport {

    private static final int COLUMNS = 60;

    /** The number of percentiles that approximate a distribution in the text histogram. */
    private static final int POINTS = 1_000;

    private PredictionReport() {}

    /** Returns the verdicts of both runs, the errors and any caveats. */
    public static Summary summary(Comparison comparison) {
        Summary summary = new Summary();
        verdicts(comparison).forEach(summary::verdict);
        return summary.findings(violations(comparison))
                .checks(CheckSummary.of(comparison.real().checks()))
                .results(table(comparison))
                .results(new RealMetrics(comparison).caveats())
                .results(FaultNotes.of(comparison));
    }

    /** Prints the errors, both latency distributions, and any caveats. */
    public static void print(Comparison comparison, PrintStream out) {
        content(comparison).print(out);
    }

    private static Report content(Comparison comparison) {
        WindowRequests real = new MeasuredRun(comparison.real().asRunResult()).requests();
        WindowRequests virtual = new MeasuredRun(comparison.virtual().result()).requests();
        Report report = new Report(Report.RESULT)
                .banner(Verdicts.of(comparison.checks(), comparison.real()))
                .table(table(comparison));
        if (real.operations().succeeded() > 0 && virtual.operations().succeeded() > 0) {
            report.gap()
                    .textOnly(
                            histograms(percentiles(real.latencyHistogram()), percentiles(virtual.latencyHistogram())));
        }
        RealReport.addCharts(report.gap().prose(caveats(comparison)), comparison);
        return report;
    }

    /** Returns the report as a page with charts. */
    public static Page page(Scenario scenario, Comparison comparison, Thresholds thresholds, String command) {
        return content(comparison)
                .thresholds(thresholds)
                .scenario(RealReport.NOT_REPRODUCIBLE, scenario)
                .page(
                        scenario.name() + ", predicted and measured",
                        comparison.real().threads(),
                        command);
    }

    private static List<String> caveats(Comparison comparison) {
        List<String> lines = new ArrayList<>(new RealMetrics(comparison).caveats());
        lines.addAll(FaultNotes.of(comparison));
        lines.addAll(violations(comparison));
        verdicts(comparison).forEach(verdict -> lines.add(verdict.text()));
        return lines;
    }

    private static List<String> violations(Comparison comparison) {
        return Stream.concat(
                        comparison.real().violations().stream().map(Violation::textOnRealThreads),
                        comparison.virtual().result().violations().stream().map(Violation::text))
                .toList();
    }

    private static List<Verdict> verdicts(Comparison comparison) {
        Verdict real = Verdicts.of(comparison.real().checks(), comparison.real());
        Verdict virtual = Verdicts.of(comparison.virtual().result());
        return List.of(
                new Verdict(real.tone(), "on real threads: " + real.text()),
                new Verdict(virtual.tone(), "in virtual time: " + virtual.text()));
    }

    private static TextTable table(Comparison comparison) {
        TextTable table = new TextTable().text("").figures("measured", "predicted", "error");
        for (PredictionError row : PredictionError.of(comparison)) {
            Double error = row.error();
            table.row(
                    row.figure(),
                    RealMetrics.text(row.measured()),
                    RealMetrics.text(row.predicted()),
                    error == null ? "" : String.format(Locale.ROOT, "%+.1f %%", 100 * error));
        }
        return table;
    }

    /** Draws two histograms on a common logarithmic axis. Both arrays hold latencies in ascending order. */
    static List<String> histograms(double[] measured, double[] predicted) {
        double min = Math.min(measured[0], predicted[0]);
        double max = Math.max(2 * min, Math.max(measured[measured.length - 1], predicted[predicted.length - 1]));
        String axis = Strings.padEnd(ReportNumbers.hundredths(min), COLUMNS / 2 - 2, ' ')
                + ReportNumbers.hundredths(Math.sqrt(min * max));
        return List.of(
                "measured     " + bars(measured, min, max),
                "predicted    " + bars(predicted, min, max),
                "latency, ms  " + axis + Strings.padStart(ReportNumbers.hundredths(max), COLUMNS - axis.length(), ' '));
    }

    private static String bars(double[] millis, double min, double max) {
        double[] counts = new double[COLUMNS];
        for (double latency : millis) {
            counts[Math.min(COLUMNS - 1, (int) (COLUMNS * Math.log(latency / min) / Math.log(max / min)))]++;
        }
        return Sparkline.of(Arrays.stream(counts).boxed().toList()).stripTrailing();
    }

    private static double[] percentiles(String histogram) {
        LatencyHistogram latencies = LatencyHistogram.parse(histogram);
        // a logarithmic axis cannot show 0
        return IntStream.range(1, POINTS)
                .mapToDouble(i -> Math.max(1e-3, latencies.percentileMillis(100.0 * i / POINTS)))
                .toArray();
    }
}
