package dev.lockstep.study.real;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.page.Banner;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Tone;
import dev.lockstep.report.DecisionReport;
import dev.lockstep.report.MachineReport;
import dev.lockstep.report.MeasuredRun;
import dev.lockstep.report.RunCharts;
import dev.lockstep.report.RunHeadlines;
import dev.lockstep.report.RunReport;
import dev.lockstep.report.RunSentences;
import dev.lockstep.report.RunSummary;
import dev.lockstep.report.TimeCharts;
import dev.lockstep.report.Timeline;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.Report;
import dev.lockstep.results.Verdicts;
import dev.lockstep.scenario.Cause;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Verdict;
import dev.lockstep.scenario.results.CheckText;
import dev.lockstep.views.OutcomeText;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report on one run on real threads, which compares it with the same scenario in virtual time. */
public final class RealReport {

    private static final String COMPARISON = "Compared with virtual time";
    private static final String LATENCY = "Throughput and latency";

    private RealReport() {}

    /** Prints the results of both runs and their differences. */
    public static void print(Comparison comparison, PrintStream out) {
        Outcome outcome =
                alone(comparison.real(), comparison.virtual().result(), comparison.verdict(), details(comparison));
        outcome.summary().answer(operations(comparison.real()));
        OutcomeText.print(outcome, out);
    }

    /** Returns the outcome of a run that is in no log, because it lacks its scenario or its simulation. */
    static Outcome alone(RealResult real, @Nullable RunResult virtual, Verdict verdict, Report details) {
        CheckSummary ofReal = CheckSummary.of(real.checks());
        details.section(Report.CHECKS).gap().textOnly(CheckText.lines(ofReal)).pageOnly(() -> Verdicts.table(ofReal));
        Outcome outcome = new Outcome(real.scenario() + " on " + real.hostName(), details).ofOneRun();
        RealFindings findings = new RealFindings(List.of(new RealFindings.Run("", real, virtual)));
        findings.addTo(outcome, false);
        unlessStopped(outcome.judged(verdict), real)
                .summary()
                .verdict(verdict(verdict, real))
                .undecided(findings.undecided())
                .notes(RealWindow.notes(real.asRunResult()));
        return outcome;
    }

    /** Returns the verdict of the checks of one run. A run that was interrupted has not passed. */
    static Banner verdict(Verdict verdict, RealResult real) {
        return isStopped(real) && verdict.status() != CheckStatus.FAILED
                ? new Banner(
                        Tone.WARNING,
                        String.format(
                                Locale.ROOT,
                                "no verdict: interrupted after %.1f s, in which no check failed",
                                real.seconds()))
                : Verdicts.of(verdict);
    }

    /** Keeps an outcome from passing if its run was stopped early. */
    static Outcome unlessStopped(Outcome outcome, RealResult real) {
        return isStopped(real)
                ? outcome.because(new Cause.Waived(new Cause.Interrupted("the run was stopped early")))
                : outcome;
    }

    private static boolean isStopped(RealResult real) {
        return real.stopped().equals("STOPPED");
    }

    /** Returns the line that counts the operations after the warm-up by outcome, if there were any. */
    static List<String> operations(RealResult real) {
        String period = real.measuredFromSeconds() > 0
                ? String.format(Locale.ROOT, " (from %.1f s)", real.measuredFromSeconds())
                : "";
        return real.operations().invoked() == 0 ? List.of() : List.of(RunSentences.counts(real.operations()) + period);
    }

    static String notReproducible(RealResult real) {
        return "Runs on " + real.hostName()
                + " are not reproducible: the seed fixes random choices, but not thread scheduling.";
    }

    static Report details(Comparison comparison) {
        Report report = details(comparison.real(), comparison.virtual().result());
        RealMetrics metrics = new RealMetrics(comparison);
        if (!RunReport.isApplication(comparison.real().asRunResult())) {
            report.section(COMPARISON).table(metrics.rows());
        }
        return report.section(COMPARISON).gap().prose(metrics.limits());
    }

    /** Returns the details of the real run. The simulation only adds to its charts. */
    static Report details(RealResult real, @Nullable RunResult virtual) {
        Report report = new Report(Report.RESULT, LATENCY, COMPARISON);
        new ResourceSummary(real).addTo(report);
        addLatency(report, real, virtual);
        if (!real.faults().isEmpty() || !real.decisions().isEmpty()) {
            report.gap().textOnly(new Timeline(real.asRunResult()).lines(real.faults()));
        }
        ResourceTables.addTo(report, real, virtual);
        report.gap()
                .prose(LatencyCorrelation.of(real).text())
                .prose(new LeakText(real).sentences())
                .charts(() -> new TimeCharts(real.asRunResult(), "time")
                        .resources(real.samples(), real.measuredFromSeconds()));
        return addChanges(report, real);
    }

    private static Report addChanges(Report report, RealResult real) {
        new DecisionReport(real.decisions()).addTo(report, new TimeCharts(real.asRunResult(), "time"));
        new MachineReport(real.asRunResult()).addTo(report, new TimeCharts(real.asRunResult(), "time"));
        return report.section("Administration").table(RunReport.administration(real.administration()));
    }

    private static void addLatency(Report report, RealResult real, @Nullable RunResult virtual) {
        RunResult result = real.asRunResult();
        report.section(LATENCY)
                .charts(() -> RunHeadlines.of(
                        result, MetricRegistry.ofNames(real.measures().keySet()), null))
                .charts(() -> new TimeCharts(result, "time").overview(real.measuredFromSeconds()))
                .gap()
                .add(service(result))
                .prose(RealWindow.sentences(real, virtual))
                .charts(() -> served(result).isPresent() ? Report.inGrid(latencyCharts(real, virtual)) : List.of());
    }

    /** The window has a sentence of its own, which includes that of the simulation. */
    private static Facts service(RunResult result) {
        return new Facts(Stream.of(
                        RunSummary.ofClients(result),
                        RunSentences.spread(result).map(text -> new Fact("spreading", text)).stream()
                                .toList(),
                        RunSentences.service(result).items())
                .flatMap(List::stream)
                .filter(fact -> !fact.label().equals("window"))
                .toList());
    }

    /** Returns charts that overlay both latency distributions. */
    private static List<Chart> latencyCharts(RealResult real, @Nullable RunResult virtual) {
        Map<String, LatencyHistogram> both = new LinkedHashMap<>();
        served(real.asRunResult()).ifPresent(latencies -> both.put(real.hostName(), latencies));
        if (virtual != null) {
            served(virtual).ifPresent(latencies -> both.put("virtual time", latencies));
        }
        return List.of(RunCharts.percentiles(both, Map.of()), RunCharts.cumulative(both));
    }

    private static Optional<LatencyHistogram> served(RunResult result) {
        WindowRequests requests = new MeasuredRun(result).requests();
        return requests.operations().succeeded() == 0
                        || requests.latencyHistogram().isEmpty()
                ? Optional.empty()
                : Optional.of(LatencyHistogram.parse(requests.latencyHistogram()));
    }
}
