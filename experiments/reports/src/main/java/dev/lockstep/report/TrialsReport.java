package dev.lockstep.report;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import dev.lockstep.data.NameOrder;
import dev.lockstep.measure.Access;
import dev.lockstep.measure.Availability;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.metric.MetricValues;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Fact;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Form;
import dev.lockstep.page.Point;
import dev.lockstep.page.Series;
import dev.lockstep.page.Verdict;
import dev.lockstep.scenario.CheckStatus;
import dev.lockstep.scenario.CheckSummary;
import dev.lockstep.scenario.RunResult;
import dev.lockstep.scenario.Violation;
import dev.lockstep.sweep.Measured;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The aggregated result of repeated trials of one scenario.
 *
 * @param scenario the name of the scenario
 * @param experiment the experiment's own parameters, or null if it has none
 * @param seed the seed of the first trial; the others use consecutive seeds, unless the user listed them
 * @param trials the number of trials that ran
 * @param fingerprint the chained fingerprint of all trials, as 16 hexadecimal digits
 * @param events the total number of events
 * @param virtualSeconds the total virtual time
 * @param wallSeconds the sum of the trials' wall-clock times, which overlap if they ran in parallel
 * @param cpuSeconds the total CPU time
 * @param violations the violations of the first failed trial; a violated property ends the series, but an exception in
 *     the code under test does not
 * @param failedSeed the seed of the first failed trial, or null
 * @param measured the distribution of each of the experiment's own metrics, over the trials that have it
 * @param measures the distribution of each operation and protocol metric, over the trials that have it; failed trials
 *     ended early, and are excluded unless all trials failed
 * @param undecidedTrials the number of trials with an undecided check but no failed one
 * @param undecided the first 20 or fewer of those trials
 * @param counts the number of trials in which each named condition occurred
 * @param failedTrials the number of trials in which a check failed
 * @param failed the first 20 or fewer of those trials, and the one that ended the series
 * @param checks the outcome of each check over all trials
 */
public record TrialsReport(
        String scenario,
        @Nullable Record experiment,
        long seed,
        int trials,
        String fingerprint,
        long events,
        double virtualSeconds,
        double wallSeconds,
        double cpuSeconds,
        List<Violation> violations,
        @Nullable Long failedSeed,
        SortedMap<String, Spread> measured,
        SortedMap<String, Spread> measures,
        int undecidedTrials,
        List<UndecidedTrial> undecided,
        SortedMap<String, Long> counts,
        int failedTrials,
        List<FailedTrial> failed,
        CheckSummary checks) {

    private static final int MAX_LISTED = 20;

    /** Creates a report without undecided checks or counts. */
    public TrialsReport(
            String scenario,
            @Nullable Record experiment,
            long seed,
            int trials,
            String fingerprint,
            long events,
            double virtualSeconds,
            double wallSeconds,
            double cpuSeconds,
            List<Violation> violations,
            @Nullable Long failedSeed,
            SortedMap<String, Spread> measured,
            SortedMap<String, Spread> measures) {
        this(
                scenario,
                experiment,
                seed,
                trials,
                fingerprint,
                events,
                virtualSeconds,
                wallSeconds,
                cpuSeconds,
                violations,
                failedSeed,
                measured,
                measures,
                0,
                List.of(),
                new TreeMap<>(),
                failedSeed == null ? 0 : 1,
                failedSeed == null
                        ? List.of()
                        : violations.stream()
                                .map(violation -> new FailedTrial(failedSeed, violation))
                                .toList());
    }

    public TrialsReport {
        violations = List.copyOf(violations);
        undecided = List.copyOf(undecided);
        failed = List.copyOf(failed);
        measured = ImmutableSortedMap.copyOfSorted(measured);
        measures = ImmutableSortedMap.copyOfSorted(measures);
        counts = ImmutableSortedMap.copyOfSorted(counts);
    }

    /** Creates a report that does not list its individual checks. */
    public TrialsReport(
            String scenario,
            @Nullable Record experiment,
            long seed,
            int trials,
            String fingerprint,
            long events,
            double virtualSeconds,
            double wallSeconds,
            double cpuSeconds,
            List<Violation> violations,
            @Nullable Long failedSeed,
            SortedMap<String, Spread> measured,
            SortedMap<String, Spread> measures,
            int undecidedTrials,
            List<UndecidedTrial> undecided,
            SortedMap<String, Long> counts,
            int failedTrials,
            List<FailedTrial> failed) {
        this(
                scenario,
                experiment,
                seed,
                trials,
                fingerprint,
                events,
                virtualSeconds,
                wallSeconds,
                cpuSeconds,
                violations,
                failedSeed,
                measured,
                measures,
                undecidedTrials,
                undecided,
                counts,
                failedTrials,
                failed,
                CheckSummary.ofCounts(trials, Math.max(failedTrials, violations.size()), undecidedTrials));
    }

    static final String OPERATIONS = "operationsSucceeded";
    private static final String LATENCY_P50 = "latencyP50Millis";
    private static final String LATENCY_P99 = "latencyP99Millis";

    /** The client-visible metrics, which are listed before the protocol's internal ones. */
    static final List<String> CLIENT_METRICS = List.of(Availability.FRACTION, OPERATIONS, LATENCY_P50, LATENCY_P99);

    /**
     * Aggregates one or more trials.
     *
     * @param experiment the experiment's own parameters, or null if it has none
     * @param measured additional metrics by name, with a value for some or all of the trials
     */
    public static TrialsReport of(
            @Nullable Record experiment, List<RunResult> results, SortedMap<String, double[]> measured) {
        return of(experiment, results, measured, new TreeMap<>());
    }

    /**
     * Aggregates one or more trials.
     *
     * @param experiment the experiment's own parameters, or null if it has none
     * @param measured additional metrics by name, with a value for some or all of the trials
     * @param counts the number of trials in which each named condition occurred
     */
    public static TrialsReport of(
            @Nullable Record experiment,
            List<RunResult> results,
            SortedMap<String, double[]> measured,
            SortedMap<String, Long> counts) {
        RunResult first = results.get(0);
        List<RunResult> held = results.stream().filter(RunResult::held).toList();
        List<RunResult> failed =
                results.stream().filter(result -> !result.held()).toList();
        List<UndecidedTrial> undecided = results.stream()
                .filter(result -> result.held() && !result.isDecided())
                .map(result -> new UndecidedTrial(result.seed(), result.undecided()))
                .toList();
        CheckSummary checks = CheckSummary.EMPTY;
        for (RunResult result : results) {
            checks = checks.plus(result.checks());
        }
        return new TrialsReport(
                first.scenario(),
                experiment,
                first.seed(),
                results.size(),
                Spread.chainedFingerprint(results),
                results.stream().mapToLong(RunResult::events).sum(),
                results.stream().mapToDouble(RunResult::virtualSeconds).sum(),
                results.stream().mapToDouble(RunResult::wallSeconds).sum(),
                results.stream().mapToDouble(RunResult::cpuSeconds).sum(),
                failed.isEmpty() ? List.of() : failed.get(0).violations(),
                failed.isEmpty() ? null : failed.get(0).seed(),
                spreads(measured),
                metricSpreads(held.isEmpty() ? results : held),
                undecided.size(),
                undecided.subList(0, Math.min(MAX_LISTED, undecided.size())),
                counts,
                failed.size(),
                FailedTrial.listed(failed, MAX_LISTED),
                checks);
    }

    /** Prints the verdict, then all tables, and the verdict again as the last line. */
    public void print(PrintStream out) {
        lead().printBefore(tables -> printTables(tables, null), out);
    }

    /** Returns the summary that precedes the tables. */
    @Internal
    public Summary lead() {
        return RunSummary.of(this, null, RunSummary.UNABRIDGED, false);
    }

    /** Prints all tables, and the verdict last. The seeds are those of a list, or consecutive if that is null. */
    @Internal
    public void printTables(PrintStream out, @Nullable String seeds) {
        content(MetricRegistry.common(), seeds).print(out);
    }

    Report content(MetricRegistry metrics, @Nullable String seeds) {
        MetricLabels labels = new MetricLabels(metrics);
        Report report =
                new Report(Report.RESULT, Report.CHECKS, "Measured").highlights(() -> RunHeadlines.of(this, metrics));
        report.section("Metrics")
                .table(
                        table(clientMetricsFirst()),
                        () -> table(clientMetricsFirst(), labels::title).toTable());
        if (!measured.isEmpty()) {
            report.highlights(() -> Report.inGrid(measured.entrySet().stream()
                    .map(metric -> chart(labels.title(metric.getKey()), metric.getValue()))
                    .toList()));
            report.section("Measured").table(percentileTable());
        }
        report.section(Report.CHECKS).gap().checks(checks).cost(cost(seeds));
        return report.findings(failureLines()).findings(undecidedLines()).verdict(verdict());
    }

    /** Describes the first failure of each check and, if several trials failed, lists their seeds. */
    List<String> failureLines() {
        return FailedTrial.lines(failed, failedTrials, trials);
    }

    /** Returns the overall verdict of the checks. */
    Verdict verdict() {
        return checks.status() == CheckStatus.FAILED ? Verdicts.failed("") : Verdicts.of(checks, "trials");
    }

    /** Lists the undecided checks of the trials that were retained, and counts the rest. */
    List<String> undecidedLines() {
        UndecidedText.Summary summary = new UndecidedText.Summary();
        undecided.forEach(trial -> summary.add("seed " + trial.seed(), trial.checks()));
        List<String> lines = summary.lines();
        if (undecidedTrials > undecided.size()) {
            lines.add("and undecided checks in " + ReportNumbers.integer(undecidedTrials - undecided.size())
                    + " more trials");
        }
        return lines;
    }

    /** Returns the verdict and the main metrics, within the same limits as {@link RunReport#summary}. */
    @Internal
    public Summary summary(@Nullable String seeds, int maxLines, boolean isTerminal) {
        return RunSummary.of(this, seeds, maxLines, isTerminal);
    }

    /** Returns the number of trials and their seeds. */
    String extent(@Nullable String seeds) {
        return ReportNumbers.integer(trials)
                + (seeds == null ? ", seeds " + seed + " to " + (seed + trials - 1) : ", from the seeds " + seeds);
    }

    /** Returns the experiment's own metrics, then the client-visible ones, then the rest. */
    List<Map.Entry<String, Spread>> byImportance() {
        return Stream.concat(measured.entrySet().stream(), clientMetricsFirst().stream())
                .toList();
    }

    private List<Map.Entry<String, Spread>> clientMetricsFirst() {
        return measures.entrySet().stream()
                .filter(metric -> !Access.isLatencyMetric(metric.getKey()))
                .sorted(Comparator.comparing(metric -> !CLIENT_METRICS.contains(metric.getKey())))
                .toList();
    }

    /** Returns a table with the distribution of each metric over the trials. */
    TextTable table(List<Map.Entry<String, Spread>> metrics) {
        return table(metrics, name -> name);
    }

    private TextTable table(List<Map.Entry<String, Spread>> metrics, UnaryOperator<String> naming) {
        TextTable table = new TextTable().text("over all trials").figures("mean", "min", "p50", "p99", "max");
        for (Map.Entry<String, Spread> metric : metrics) {
            Spread spread = metric.getValue();
            String coverage = spread.count() < trials - failedTrials
                    ? " (in " + ReportNumbers.integer(spread.count()) + " trials)"
                    : "";
            table.row(
                    naming.apply(metric.getKey()) + coverage,
                    spread.text("mean", ReportNumbers::of),
                    spread.text("min", ReportNumbers::of),
                    spread.text("p50", ReportNumbers::of),
                    spread.text("p99", ReportNumbers::of),
                    spread.text("max", ReportNumbers::of));
        }
        return table;
    }

    /** Returns the cost and fingerprint of the trials. */
    private Facts cost(@Nullable String seeds) {
        return Facts.of(
                new Fact(
                        "trials",
                        String.format(
                                Locale.ROOT,
                                "%s; %,.1f s virtual; %.2f s wall-clock and %.2f s of CPU in total",
                                extent(seeds),
                                virtualSeconds,
                                wallSeconds,
                                cpuSeconds)),
                new Fact("events", ReportNumbers.integer(events)),
                new Fact("fingerprint", fingerprint));
    }

    /**
     * Collects each metric's values. A trial without a value is skipped: if no operation succeeded, latency is absent,
     * not 0.
     */
    private static SortedMap<String, Spread> metricSpreads(List<RunResult> results) {
        SortedMap<String, List<Measured>> columns = new TreeMap<>(NameOrder.INSTANCE);
        for (RunResult result : results) {
            boolean hasOperations = result.operations().invoked() > 0;
            MetricValues.of(result).forEach((name, value) -> {
                if (result.measures().containsKey(name) || (hasOperations && CLIENT_METRICS.contains(name))) {
                    columns.computeIfAbsent(name, unseen -> new ArrayList<>()).add(Measured.of(value));
                }
            });
        }
        return new TreeMap<>(Maps.transformValues(columns, Spread::ofObservations));
    }

    private static SortedMap<String, Spread> spreads(SortedMap<String, double[]> columns) {
        SortedMap<String, Spread> spreads = new TreeMap<>(NameOrder.INSTANCE);
        columns.forEach((name, values) -> {
            if (values.length > 0) {
                spreads.put(name, Spread.of(values));
            }
        });
        return spreads;
    }

    private static Chart chart(String name, Spread spread) {
        List<Point> points = List.of(
                Point.of(0, spread.min()),
                Point.of(1, spread.p1()),
                Point.of(10, spread.p10()),
                Point.of(25, spread.p25()),
                Point.of(50, spread.p50()),
                Point.of(75, spread.p75()),
                Point.of(90, spread.p90()),
                Point.of(95, spread.p95()),
                Point.of(99, spread.p99()),
                Point.of(99.9, spread.p999()));
        return Chart.of(
                name + " by percentile of the trials",
                ChartAxis.percentiles("percentile"),
                ChartAxis.linear(name, ""),
                List.of(new Series(name, Form.LINE, points)));
    }

    /** Returns a table with a column for each of the experiment's own metrics, and a row for each statistic. */
    private TextTable percentileTable() {
        TextTable table = new TextTable().text("measured");
        measured.keySet().forEach(table::figures);
        table.row(row("trials", Spread::count));
        table.row(row("mean", Spread::mean));
        table.row(row("standard error", Spread::standardError));
        table.row(row("min", Spread::min));
        table.row(row("p1", Spread::p1));
        table.row(row("p10", Spread::p10));
        table.row(row("p25", Spread::p25));
        table.row(row("p50", Spread::p50));
        table.row(row("p75", Spread::p75));
        table.row(row("p90", Spread::p90));
        table.row(row("p95", Spread::p95));
        table.row(row("p99", Spread::p99));
        table.row(row("p99.9", Spread::p999));
        table.row(row("max", Spread::max));
        return table;
    }

    private String[] row(String name, Function<Spread, Number> statistic) {
        return Stream.concat(
                        Stream.of(name),
                        measured.values().stream().map(statistic).map(ReportNumbers::of))
                .toArray(String[]::new);
    }
}
