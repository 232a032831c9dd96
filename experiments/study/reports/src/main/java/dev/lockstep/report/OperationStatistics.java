package dev.lockstep.report;

import dev.lockstep.measure.Degradation;
import dev.lockstep.measure.HeldThroughput;
import dev.lockstep.measure.LatencySummary;
import dev.lockstep.measure.OperationCounts;
import dev.lockstep.measure.SteadyLatency;
import dev.lockstep.measure.latency.LatencyStatistic;
import dev.lockstep.page.Prose;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import dev.lockstep.scenario.FaultWindow;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.EstimateText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The outcomes, rate and variability of a run's operations, as sentences for the terminal and as a table for a page. */
final class OperationStatistics {

    /** Coordinated omission is reported if it would lower p99 below this fraction of its true value. */
    private static final double OMISSION_RATIO = 0.9;

    private final List<String> lines = new ArrayList<>();
    private final TextTable table = new TextTable().text("statistic").figures("value");

    private OperationStatistics() {}

    static void addTo(Report report, RunResult result, RunDetails details) {
        OperationStatistics statistics = new OperationStatistics();
        statistics.addOutcomes(result);
        statistics.addSpread(result);
        statistics.addSustainedThroughput(result);
        statistics.addDegradation(result, details, report);
        statistics.addSteadyLatency(result);
        report.textOnly(statistics.lines).pageOnly(statistics.table::toTable);
    }

    /** Adds a row to the table, and returns its formatted value for use in a sentence. */
    private String row(String label, String format, Object value) {
        String text = String.format(Locale.ROOT, format, value);
        table.row(label, text);
        return text;
    }

    private String millis(String label, double value) {
        return row(label + " (ms)", "%,.2f", value);
    }

    private String millis(String label, MeasuredRun measured, LatencyStatistic statistic) {
        return row(label + " (ms)", "%s", measured.latency(statistic, ReportNumbers::hundredths));
    }

    private void addOutcomes(RunResult result) {
        OperationCounts counts = result.operations();
        row("operations invoked", "%,d", counts.invoked());
        row("succeeded", "%,d", counts.succeeded());
        row("failed", "%,d", counts.failed());
        row("abandoned", "%,d", counts.abandoned());
        row("pending at the end", "%,d", counts.pending());
        row(
                "throughput (op/s)",
                "%s",
                ReportNumbers.throughput(new MeasuredRun(result).requests().operationsPerSecond()));
        result.errors().forEach((kind, count) -> lines.add("error " + kind + ": " + ReportNumbers.integer(count)));
        result.errors().forEach((kind, count) -> row("error: " + kind, "%,d", count));
    }

    private void addSpread(RunResult result) {
        MeasuredRun measured = new MeasuredRun(result);
        LatencySummary all = measured.requests().latency();
        if (all.count() == 0) {
            return;
        }
        lines.add(String.format(
                Locale.ROOT,
                "mean latency %s ms, std. dev. %s ms; p75 %s, p95 %s, p99.99 %s ms; %s took over 10 x p50",
                millis("mean latency", measured, LatencyStatistic.MEAN),
                millis("standard deviation of latency", measured, LatencyStatistic.DEVIATION),
                millis("p75 latency", measured, LatencyStatistic.P75),
                millis("p95 latency", measured, LatencyStatistic.P95),
                millis("p99.99 latency", measured, LatencyStatistic.P9999),
                row("slower than 10 times p50", "%.2f %%", 100 * all.outlierShare())));
        LatencySummary oneByOne = result.latencyAskedOneByOne();
        if (oneByOne != null && oneByOne.count() > 0 && oneByOne.p99Millis() < OMISSION_RATIO * all.p99Millis()) {
            lines.add(String.format(
                    Locale.ROOT,
                    "p99 is %s ms; with coordinated omission (one request at a time) it would appear as %s ms over the whole run",
                    measured.latency(LatencyStatistic.P99, ReportNumbers::hundredths),
                    millis("apparent p99 with coordinated omission", oneByOne.p99Millis())));
        }
    }

    private void addSustainedThroughput(RunResult result) {
        HeldThroughput sustained = result.heldThroughput();
        if (sustained != null && result.wholeRunLatency().count() > 0) {
            lines.add(String.format(
                    Locale.ROOT,
                    "sustained throughput %s ok per second (reached in 80 %% of the seconds); variation %s",
                    row("throughput sustained in 80 % of the seconds (op/s)", "%,.0f", sustained.perSecond()),
                    row("variation of throughput", "%.1f %%", 100 * sustained.variation())));
        }
    }

    private void addDegradation(RunResult result, RunDetails details, Report report) {
        Degradation degradation = result.degradation();
        if (degradation != null && degradation.latencyShare() != null) {
            String caveat = caveat(result, details);
            if (!caveat.isEmpty()) {
                report.pageOnly(() -> new Prose("Last tenth of the run compared with the first: " + caveat + "."));
            }
            lines.add(String.format(
                    Locale.ROOT,
                    "last tenth of the run compared with the first: %s throughput, %s mean latency%s",
                    row(
                            "throughput, last tenth compared with the first",
                            "%+.1f %%",
                            -100 * degradation.throughputShare()),
                    row(
                            "mean latency, last tenth compared with the first",
                            "%+.1f %%",
                            100 * degradation.latencyShare()),
                    caveat.isEmpty() ? "" : "; " + caveat));
        }
    }

    /** Returns what else than the passing of time distinguishes the last tenth from the first, if anything. */
    private static String caveat(RunResult result, RunDetails details) {
        List<String> confounders = details.confounders();
        if (confounders != null) {
            return String.join("; ", confounders);
        }
        return FaultWindow.effective(result.faults()).isEmpty()
                ? ""
                : "the run had faults, which may explain a difference";
    }

    private void addSteadyLatency(RunResult result) {
        SteadyLatency steady = result.steadyLatency();
        if (steady == null || !FaultWindow.effective(result.faults()).isEmpty()) {
            return;
        }
        Estimate mean = new Estimate(steady.batches(), steady.meanMillis(), null, steady.halfWidthMillis(), 0.0, null);
        lines.add(String.format(
                Locale.ROOT,
                "steady state from %s s (MSER-5): mean latency %s ms (95 %% CI, %d batch means), p99 %s ms%s",
                row("start of the steady state, by MSER-5 (s)", "%.1f", steady.fromSeconds()),
                row("steady mean latency, with its 95 % CI (ms)", "%s", EstimateText.of(mean)),
                steady.batches(),
                millis("steady p99 latency", steady.latency().p99Millis()),
                steady.settled() ? "" : "; not converged: the run is too short or not stationary"));
        table.row("steady state converged", steady.settled() ? "yes" : "no");
    }
}
