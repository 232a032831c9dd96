package dev.lockstep.report;

import dev.lockstep.measure.LatencyHistogram;
import dev.lockstep.measure.WindowRequests;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Chart;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.RealResult;
import dev.lockstep.scenario.RunResult;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The report that compares a run on real threads with the same scenario in virtual time. */
public final class RealReport {

    static final String NOT_REPRODUCIBLE =
            "Runs on real threads are not reproducible: the seed fixes random choices, but not thread scheduling.";

    static final Verdict INVALID =
            new Verdict(Tone.WARNING, "other processes interfered, so the timings are not valid");

    private static final List<String> SUMMARY = List.of(
            "operationsPerSecond",
            "latencyP50Millis",
            "latencyP99Millis",
            "latencyMaxMillis",
            "availability",
            "worstClientAvailability",
            "longestUnservedSeconds",
            "operationsSucceeded",
            "operationsFailed",
            "operationsAbandoned");

    private static final String COMPARISON = "Compared with virtual time";

    private RealReport() {}

    /** Returns the verdict, the main metrics of the real run, and how they differ from virtual time. */
    @Internal
    public static Summary summary(Comparison comparison) {
        RealResult real = comparison.real();
        Report resources = new Report(Report.RESULT);
        new ResourceSummary(real).addTo(resources);
        return new Summary()
                .verdict(verdict(comparison))
                .findings(findings(comparison))
                .checks(CheckSummary.of(real.checks()))
                .results(FaultNotes.of(comparison))
                .results(List.of(""))
                .results(RunSummary.operations(real.asRunResult()))
                .results(Summary.linesOf(resources.gap()::print))
                .results(new RealMetrics(comparison).differences());
    }

    /** Prints the results of both runs and their differences. */
    public static void print(Comparison comparison, PrintStream out) {
        content(comparison).print(out);
    }

    static Report content(Comparison comparison) {
        RealResult real = comparison.real();
        RealMetrics metrics = new RealMetrics(comparison);
        Report report = new Report(Report.RESULT, COMPARISON, Report.CHECKS);
        addInterference(report, comparison);
        new ResourceSummary(real).addTo(report);
        addCharts(report, real, comparison.virtual().result());
        if (!real.faults().isEmpty() || !real.decisions().isEmpty()) {
            report.gap().textOnly(new Timeline(real.asRunResult()).lines(real.faults()));
        }
        addChanges(report, real);
        if (!RunReport.isApplication(real.asRunResult())) {
            report.section(COMPARISON).table(metrics.rows());
        }
        ResourceTables.addTo(report, real, comparison.virtual().result());
        addChecks(report.gap().notes(metrics.differences()).gap(), comparison);
        return report;
    }

    /** Returns the report on a run without its simulation, as the run database stores it. */
    static Report content(RealResult real) {
        Report report = new Report(Report.RESULT).banner(Verdicts.of(real.checks(), real));
        report.findings(real.violations().stream()
                .map(violation -> violation.textIn(real))
                .toList());
        report.findings(UndecidedText.lines(real.undecided()));
        new ResourceSummary(real).addTo(report);
        report.notes(List.of(LatencyCorrelation.of(real).text())).notes(new LeakText(real).sentences());
        report.notes(RealWindow.sentences(real, null));
        report.notes(CryptographyNote.of(real)).notes(RealWindow.notes(real.asRunResult()));
        report.notes(FaultNotes.of(real.faults())).section(Report.CHECKS).checks(CheckSummary.of(real.checks()));
        if (!RunReport.isApplication(real.asRunResult())) {
            report.section("Metrics").table(summary(real));
        }
        addCharts(report, real, null);
        ResourceTables.addTo(report, real, null);
        return addChanges(report, real);
    }

    private static Report addChanges(Report report, RealResult real) {
        new DecisionReport(real.decisions()).addTo(report, new TimeCharts(real.asRunResult(), "time"));
        new MachineReport(real.asRunResult()).addTo(report, new TimeCharts(real.asRunResult(), "time"));
        return report.section("Administration").table(RunReport.administration(real.administration()));
    }

    private static TextTable summary(RealResult real) {
        Map<String, Number> values = MetricValues.of(real.asRunResult());
        MetricLabels labels = new MetricLabels(MetricRegistry.common());
        TextTable table = new TextTable().text("metric").figures("value");
        for (String name : SUMMARY) {
            Number value = values.get(name);
            table.row(labels.title(name), value == null ? ReportNumbers.NONE : ReportNumbers.of(value));
        }
        return table;
    }

    private static void addChecks(Report report, Comparison comparison) {
        report.notes(FaultNotes.of(comparison))
                .section(Report.CHECKS)
                .checks(CheckSummary.of(comparison.real().checks()))
                .findings(findings(comparison))
                .verdict(verdict(comparison));
    }

    static List<String> findings(Comparison comparison) {
        RealResult real = comparison.real();
        RunResult virtual = comparison.virtual().result();
        List<String> findings = new ArrayList<>();
        real.violations().forEach(violation -> findings.add(violation.textIn(real)));
        virtual.violations().forEach(violation -> findings.add(violation.text()));
        UndecidedText.lines(real.undecided()).forEach(line -> findings.add(line + " (" + real.hostName() + ")"));
        UndecidedText.lines(virtual.undecided()).forEach(line -> findings.add(line + " (virtual time)"));
        return findings;
    }

    private static Verdict verdict(Comparison comparison) {
        RealResult real = comparison.real();
        Verdict verdict = Verdicts.of(comparison.checks(), real);
        String basis = verdict.tone() == Tone.GOOD
                ? ", on the record of " + ReportNumbers.integer(real.events()) + " events"
                : "";
        return new Verdict(verdict.tone(), verdict.text() + basis);
    }

    /** Adds the highlights, and sections on latency and resources, where they were measured. */
    static void addCharts(Report report, Comparison comparison) {
        addInterference(report, comparison);
        addCharts(report, comparison.real(), comparison.virtual().result());
    }

    private static void addInterference(Report report, Comparison comparison) {
        if (new RealMetrics(comparison).isInvalid()) {
            report.highlights(() -> List.of(INVALID));
        }
    }

    private static void addCharts(Report report, RealResult real, @Nullable RunResult virtual) {
        Supplier<TimeCharts> time = () -> new TimeCharts(real.asRunResult(), "time");
        report.highlights(() -> RunHeadlines.of(
                real.asRunResult(), MetricRegistry.ofNames(real.measures().keySet())));
        report.highlights(() -> time.get().overview(real.measuredFromSeconds()));
        if (served(real.asRunResult()).isPresent()) {
            report.section("Latency").charts(() -> latencyCharts(real, virtual));
        }
        report.section("Resources").charts(() -> time.get().resources(real.samples(), real.measuredFromSeconds()));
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
