package dev.lockstep.report;

import dev.lockstep.analysis.Precision;
import dev.lockstep.analysis.SweepAnalysis;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Page;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.FailedRun;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The report on a sweep, with a row for each cell that has runs. */
public final class SweepReport {

    private final SweepResult result;
    private final List<String> measures;
    private final int workers;
    private final double wallSeconds;
    private final double totalCpuSeconds;
    private @Nullable SweepAnalysis analysis;
    private List<String> precision = List.of();

    /**
     * Creates a report.
     *
     * @param measures the names of the metrics to show as columns
     * @param workers the number of workers
     * @param wallSeconds the elapsed wall-clock time of the sweep
     */
    public SweepReport(SweepResult result, List<String> measures, int workers, double wallSeconds) {
        this(result, measures, workers, wallSeconds, result.cpuSeconds());
    }

    SweepReport(SweepResult result, List<String> measures, int workers, double wallSeconds, double totalCpuSeconds) {
        this.result = result;
        this.measures =
                (hasOnlyFailures(result) ? result.plan().metrics(measures) : result.metrics()).resolve(measures);
        this.workers = workers;
        this.wallSeconds = wallSeconds;
        this.totalCpuSeconds = totalCpuSeconds;
    }

    /** Adds the results of an analysis to this report. */
    @Internal
    public SweepReport with(SweepAnalysis analysis) {
        this.analysis = analysis;
        precision = analysis.precision().map(Precision::outcome).orElse(List.of());
        return this;
    }

    /** Returns the table, its legend and the requested analyses. */
    @Internal
    public Summary summary() {
        return new Summary()
                .results(Summary.linesOf(values(UnaryOperator.identity()).gap()::print));
    }

    /** Prints the table, its legend, and the cost of the sweep. */
    public void print(PrintStream out) {
        content(UnaryOperator.identity()).print(out);
        SweepLines.printChecks(result, out);
    }

    private List<SweepParts.Part> parts(UnaryOperator<String> naming) {
        return analysis == null ? List.of() : new SweepParts(result, naming).of(analysis);
    }

    /** Returns the content, labelling each metric using {@code naming}. */
    private Report content(UnaryOperator<String> naming) {
        return values(naming).gap().cost(SweepLines.costFacts("sweep", result, workers, wallSeconds, totalCpuSeconds));
    }

    private Report values(UnaryOperator<String> naming) {
        Report report = new Report(Report.RESULT).charts(() -> new SweepCharts(result, labels()).of(measures));
        report.section("Values")
                .table(table(naming))
                .gap()
                .prose(legend())
                .prose(markLegend())
                .prose(precision);
        for (SweepParts.Part part : parts(naming)) {
            part.content().accept(report.section(part.heading()));
        }
        return report;
    }

    private static boolean hasOnlyFailures(SweepResult result) {
        return result.cells().stream().allMatch(cell -> cell.violations() == cell.runs());
    }

    List<String> measures() {
        return measures;
    }

    private MetricLabels labels() {
        return new MetricLabels(result.metrics());
    }

    Page page(Thresholds thresholds, String command) {
        SweepPlan plan = result.plan();
        String fixed = plan.fixed().stream()
                .map(axis -> axis.path() + "=" + axis.values().get(0))
                .collect(Collectors.joining(" "));
        String varied = plan.varying().stream().map(Axis::path).collect(Collectors.joining(", "));
        MetricLabels labels = labels();
        return content(labels::title)
                .section("Metrics")
                .charts(() -> measures.isEmpty() ? List.of() : List.of(labels.glossary(measures)))
                .banner(Verdicts.of(result))
                .findings(SweepLines.failures(result))
                .thresholds(thresholds)
                .page(
                        "Sweep of " + plan.title() + (varied.isEmpty() ? "" : " over " + varied),
                        "seeds " + plan.seeds() + "\n" + fixed,
                        command);
    }

    /** Returns the report as the fields of a JSON object, with all metrics of all cells. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("scenario", result.plan().name());
        json.put("seeds", result.plan().seeds().text());
        json.put("axes", result.plan().axes());
        json.put("runs", result.runs());
        json.put("complete", result.isComplete());
        json.put("fingerprint", result.fingerprint());
        json.put("workers", workers);
        json.put("wallSeconds", wallSeconds);
        json.put("cpuSeconds", result.cpuSeconds());
        json.put("totalCpuSeconds", totalCpuSeconds);
        json.put("cells", result.cells().stream().map(SweepReport::toJson).toList());
        json.put("failed", result.failed());
        json.put("failures", result.failures().stream().map(SweepReport::toJson).toList());
        SweepLines.putChecks(json, result);
        if (!precision.isEmpty()) {
            json.put("until", precision);
        }
        parts(UnaryOperator.identity()).forEach(part -> json.put(part.field(), part.json()));
        return json;
    }

    private static Map<String, Object> toJson(CellResult cell) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("parameters", cell.cell().parameters());
        json.put("scenarioHash", cell.cell().scenarioHash());
        json.put("runs", cell.runs());
        json.put("violations", cell.violations());
        json.put("undecided", cell.undecided());
        json.put("measures", cell.measures());
        return json;
    }

    private static Map<String, Object> toJson(FailedRun run) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cell", run.cell().index());
        json.put("parameters", run.cell().parameters());
        json.put("seed", run.seed());
        json.put("violation", run.violation());
        return json;
    }

    /** Returns a row for each cell that has runs. */
    private TextTable table(UnaryOperator<String> naming) {
        TextTable table = CellNames.columns(result.plan(), new TextTable());
        table.figures("runs", "violations");
        if (result.undecided() > 0) {
            table.figures("undecided");
        }
        measures.stream().map(naming).forEach(table::figures);
        List<Column> columns = measures.stream().map(this::column).toList();
        for (CellResult cell : result.cells()) {
            if (cell.runs() > 0) {
                List<String> row = new ArrayList<>(CellNames.values(result.plan(), cell.cell()));
                row.add(ReportNumbers.integer(cell.runs()));
                row.add(ReportNumbers.integer(cell.violations()));
                if (result.undecided() > 0) {
                    row.add(ReportNumbers.integer(cell.undecided()));
                }
                columns.forEach(column -> row.add(column.text(cell)));
                table.row(row.toArray(new String[0]));
            }
        }
        return table;
    }

    private Column column(String measure) {
        List<Double> values = new ArrayList<>();
        for (CellResult cell : result.cells()) {
            Estimate estimate = cell.measures().get(measure);
            if (estimate != null) {
                values.add(Math.abs(estimate.mean()));
                values.add(estimate.halfWidth() == null ? 0 : estimate.halfWidth());
            }
        }
        boolean isInteger = values.stream().allMatch(value -> value == Math.rint(value));
        double largest = values.stream().mapToDouble(Double::doubleValue).max().orElse(0);
        return new Column(measure, isInteger ? 0 : largest >= 1_000 ? 1 : largest >= 10 ? 2 : 4);
    }

    private String whyNoMetrics() {
        if (result.runs() == 0) {
            return "no run has finished, so there are no metrics";
        }
        if (hasOnlyFailures(result)) {
            return "a check failed in every run, so there are no metrics";
        }
        String others = String.join(", ", result.plan().measureNames());
        return "no clients, so neither throughput nor latency"
                + (others.isEmpty() ? "" : "; other metrics to measure: " + others);
    }

    /** Returns the table's legend, or the reason why there are no metrics. */
    private String legend() {
        if (measures.isEmpty()) {
            return whyNoMetrics();
        }
        if (result.plan().seeds().count() == 1) {
            return "seed " + result.plan().seeds()
                    + " in every cell; a confidence interval requires at least two seeds";
        }
        return "mean ± 95 % confidence interval (Student's t) over the runs of a cell in which no check failed;\n"
                + (result.leftOut() == 0
                        ? "every cell has the same seeds, " + result.plan().seeds()
                        : "every cell uses a prefix of the same seeds, "
                                + result.plan().seeds());
    }

    /** Explains the marks that occur in the table. */
    private List<String> markLegend() {
        Set<String> lines = new TreeSet<>();
        for (CellResult cell : result.cells()) {
            for (String measure : measures) {
                Estimate estimate = cell.measures().get(measure);
                if (estimate != null && estimate.isLowerBound()) {
                    lines.add("above: a lower bound, because a run ended before the wait that the metric measures");
                } else if (estimate != null && estimate.unreliable() != null) {
                    lines.add("unreliable: " + estimate.unreliable().explanation());
                }
            }
        }
        return List.copyOf(lines);
    }

    /** The column of one metric, with the same number of decimals in every row. */
    private record Column(String measure, int decimals) {

        String text(CellResult cell) {
            Estimate estimate = cell.measures().get(measure);
            return estimate == null
                    ? ReportNumbers.NONE
                    : estimate.text(this::number)
                            + ReportNumbers.coverage(estimate.runs(), cell.runs() - cell.violations());
        }

        private String number(double value) {
            return String.format(Locale.ROOT, "%,." + decimals + "f", value);
        }
    }
}
