package dev.lockstep.report;

import com.google.common.collect.ImmutableMap;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.Metrics;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.page.Tone;
import dev.lockstep.page.Verdict;
import dev.lockstep.protocol.Metric;
import dev.lockstep.scenario.CheckResult;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.Comparison;
import dev.lockstep.scenario.ResourceValues;
import dev.lockstep.scenario.Scenario;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.RealCell;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The report on the cells of an experiment on real threads: a table of means, and the {@link RealReport} of each run. */
@Internal
public final class RealGridReport {

    private static final List<String> DEFAULTS =
            List.of(Metrics.THROUGHPUT.name(), Metrics.LATENCY_P50.name(), Metrics.LATENCY_P99.name());

    private static final ImmutableMap<String, String> RESOURCE_LABELS = ImmutableMap.<String, String>builder()
            .put(ResourceValues.REPLICAS_CPU, "replica CPU per op (us)")
            .put(ResourceValues.REPLICAS_ALLOCATED, "replica allocation per op (B)")
            .put(ResourceValues.LIVE_HEAP, "JVM live heap (MiB)")
            .put(ResourceValues.PAUSED, "GC pauses (ms)")
            .put(ResourceValues.LONGEST_PAUSE, "longest GC pause (ms)")
            .put(ResourceValues.THREADS, "JVM threads")
            .build();

    private final List<RealCell> cells;
    private final List<String> requested;
    private final MetricRegistry registry;
    private final Map<String, Comparison> runs = new LinkedHashMap<>();
    private final CheckSummary checks;

    /** Creates the report. Its table has the requested metrics, or else the defaults, and then the main resources. */
    public RealGridReport(List<RealCell> cells, List<String> requested, MetricRegistry registry) {
        this.cells = List.copyOf(cells);
        this.requested = List.copyOf(requested);
        this.registry = registry;
        cells.forEach(cell -> cell.runs()
                .forEach(run -> runs.put(cell.name() + ", seed " + run.real().seed(), run)));
        checks = cells.stream()
                .flatMap(cell -> cell.runs().stream())
                .map(run -> CheckSummary.of(worstChecks(run)))
                .reduce(CheckSummary.EMPTY, CheckSummary::merge);
    }

    /** Returns each check once, so that one that failed on both hosts does not count as two runs. */
    private static List<CheckResult> worstChecks(Comparison run) {
        Map<String, CheckResult> byName = new LinkedHashMap<>();
        run.checks()
                .forEach(check -> byName.merge(
                        check.name(),
                        check,
                        (first, second) -> first.status().compareTo(second.status()) <= 0 ? first : second));
        return List.copyOf(byName.values());
    }

    /** Returns the verdict of all checks, on real threads and in virtual time. */
    public CheckStatus status() {
        return checks.status();
    }

    /** Returns the verdicts and findings, unless every run is valid, passed its checks and met the thresholds. */
    public Optional<String> whyNotPassed() {
        boolean hasPassed = checks.runs().passed() == runs.size()
                && cells.stream()
                        .allMatch(cell -> !cell.isInvalid() && cell.thresholds().areKept());
        return hasPassed
                ? Optional.empty()
                : Optional.of(
                        String.join("\n", opening().results(warnings()).lines()).strip());
    }

    /** Returns the summary. That of a single run is the command's. */
    public Summary summary() {
        if (isSingle()) {
            return RealReport.summary(cells.get(0).runs().get(0))
                    .thresholds(cells.get(0).thresholds());
        }
        return opening().results(table()).results(warnings());
    }

    /** Prints the details of each run. */
    public void print(PrintStream out) {
        if (isSingle()) {
            RealReport.print(cells.get(0).runs().get(0), out);
            return;
        }
        runs.forEach((name, run) -> {
            out.println(name + ":");
            Summary.linesOf(text -> RealReport.print(run, text))
                    .forEach(line -> out.println(("  " + line).stripTrailing()));
            out.println();
        });
        verdicts().forEach(verdict -> out.println(verdict.text()));
    }

    /** Returns the page; {@code command} reproduces it. */
    public Page page(String command) {
        RealCell first = cells.get(0);
        Scenario scenario = first.cell().scenario();
        if (isSingle()) {
            Comparison run = first.runs().get(0);
            return RealPage.of(run.real().cryptography().comparable(scenario), run, first.thresholds(), command);
        }
        Report report = new Report(Report.RESULT).findings(findings()).table(table());
        verdicts().forEach(report::banner);
        warnings().forEach(report::prose);
        report.section(Report.CHECKS).checks(checks);
        runs.forEach((name, run) ->
                report.section(name).charts(() -> RealReport.content(run).blocks()));
        return report.scenario(RealReport.NOT_REPRODUCIBLE + " The scenario of the first cell:", scenario)
                .page(
                        scenario.name() + " on real threads",
                        first.runs().get(0).real().threads(),
                        command);
    }

    private boolean isSingle() {
        return runs.size() == 1 && requested.isEmpty();
    }

    private Summary opening() {
        Summary summary = new Summary().findings(findings()).checks(checks);
        verdicts().forEach(summary::verdict);
        return summary;
    }

    /** Returns the verdicts, the worst last. */
    public List<Verdict> verdicts() {
        List<Verdict> verdicts = new ArrayList<>();
        if (runs.values().stream().anyMatch(run -> Metrics.leaks(run.real()))) {
            verdicts.add(new Verdict(Tone.WARNING, "the heap leaks"));
        }
        if (cells.stream().anyMatch(RealCell::isInvalid)) {
            verdicts.add(RealReport.INVALID);
        }
        if (cells.stream().anyMatch(cell -> !cell.thresholds().areKept())) {
            verdicts.add(Summary.CROSSED);
        }
        verdicts.add(status() == CheckStatus.FAILED ? verdicts.size() : 0, Verdicts.of(checks, "runs"));
        return verdicts;
    }

    private List<String> findings() {
        List<String> lines = new ArrayList<>(byRun(RealReport::findings));
        lines.addAll(byRun(run -> new LeakText(run.real()).leak().stream().toList()));
        cells.forEach(cell ->
                Summary.linesOf(cell.thresholds()::print).forEach(line -> lines.add(cell.name() + ": " + line)));
        return lines;
    }

    private List<String> warnings() {
        return byRun(run -> {
            RealMetrics metrics = new RealMetrics(run);
            List<String> sentences = new ArrayList<>(metrics.warnings());
            metrics.addMachine(sentences);
            sentences.addAll(FaultNotes.of(run));
            return sentences;
        });
    }

    /** Returns each distinct line once, after the names of its runs unless all runs have it. */
    private List<String> byRun(Function<Comparison, List<String>> lines) {
        Map<String, Set<String>> names = new LinkedHashMap<>();
        runs.forEach((name, run) -> lines.apply(run)
                .forEach(line -> names.computeIfAbsent(line, unseen -> new LinkedHashSet<>())
                        .add(name)));
        return names.entrySet().stream()
                .map(line -> (line.getValue().size() == runs.size() ? "" : String.join("; ", line.getValue()) + ": ")
                        + line.getKey())
                .toList();
    }

    private TextTable table() {
        TextTable table =
                new TextTable().text("metric", "cell").figures("real threads", "virtual time", "real / virtual");
        MetricLabels labels = new MetricLabels(registry);
        Stream.concat((requested.isEmpty() ? DEFAULTS : requested).stream(), RESOURCE_LABELS.keySet().stream())
                .distinct()
                .forEach(name -> cells.forEach(cell -> addRow(
                        table, RESOURCE_LABELS.getOrDefault(name, labels.title(name)), cell, registry.require(name))));
        return table;
    }

    private static void addRow(TextTable table, String label, RealCell cell, Metric metric) {
        if (cell.hasFailed()) {
            table.row(label, cell.name(), "a check failed", "", "");
            return;
        }
        Optional<Estimate> real = cell.real(metric);
        Optional<Estimate> simulated = cell.simulated(metric);
        table.row(
                label,
                cell.name(),
                cell.isDistorted(metric) ? "distorted by the leak check" : text(real, cell),
                text(simulated, cell),
                cell.isInvalid()
                        ? "invalid"
                        : RealMetrics.text(RealMetrics.ratio(exact(real, cell), exact(simulated, cell))));
    }

    private static String text(Optional<Estimate> estimate, RealCell cell) {
        return estimate.map(mean -> mean.text(ReportNumbers::of)
                        + ReportNumbers.coverage(mean.runs(), cell.runs().size()))
                .orElse(ReportNumbers.NONE);
    }

    private static @Nullable Double exact(Optional<Estimate> estimate, RealCell cell) {
        return estimate.filter(mean ->
                        mean.bound() == null && mean.runs() == cell.runs().size())
                .map(Estimate::mean)
                .orElse(null);
    }
}
