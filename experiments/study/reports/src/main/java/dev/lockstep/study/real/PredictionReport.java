package dev.lockstep.study.real;

import com.google.common.base.Strings;
import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Tone;
import dev.lockstep.report.MeasuredRun;
import dev.lockstep.report.Sparkline;
import dev.lockstep.results.Frame;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.Judge;
import dev.lockstep.sweep.RealCell;
import dev.lockstep.threshold.Thresholds;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The report that compares a prediction with the measurement on real threads. */
@Internal
public final class PredictionReport {

    private static final int COLUMNS = 60;

    /** The number of percentiles that approximate a distribution in the text histogram. */
    private static final int POINTS = 1_000;

    private PredictionReport() {}

    /** Returns the outcome of a cell with one run. Its answer is the error of each prediction. */
    public static Outcome outcome(RealCell cell, Thresholds thresholds) {
        Comparison run = cell.runs().get(0);
        WindowRequests real = new MeasuredRun(run.real().asRunResult()).requests();
        WindowRequests virtual = new MeasuredRun(run.virtual().result()).requests();
        Report details = RealReport.details(run.real(), run.virtual().result());
        if (real.operations().succeeded() > 0 && virtual.operations().succeeded() > 0) {
            details.gap()
                    .textOnly(
                            histograms(percentiles(real.latencyHistogram()), percentiles(virtual.latencyHistogram())));
        }
        Banner verdict = RealReport.verdict(Judge.ofReal(run.real(), checks(run)), run.real());
        String scope = verdict.tone() == Tone.GOOD ? " in virtual time; nothing was checked on real threads" : "";
        Outcome outcome = new RealOutcome(List.of(cell), thresholds, PredictionReport::checks)
                .judged(
                        run.real().scenario() + ", predicted and measured",
                        details,
                        new Banner(verdict.tone(), verdict.text() + scope));
        outcome.answer(
                "errors",
                Frame.rowsOf(PredictionError.of(run))
                        .label("metric", PredictionError::figure)
                        .number("measured", "measured", PredictionError::measured)
                        .number("predicted", "predicted", PredictionError::predicted)
                        .number("error", "error (%)", row -> row.error() == null ? null : 100 * row.error())
                        .build());
        outcome.summary().answer(new RealMetrics(run).limits());
        return outcome;
    }

    /** The real run has no checks, but a node can still fail in it. */
    private static List<CheckResult> checks(Comparison run) {
        return Stream.concat(
                        run.virtual().result().checks().stream(),
                        run.real().checks().stream()
                                .filter(check -> check.status().compareTo(CheckStatus.PASSED) < 0))
                .toList();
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
