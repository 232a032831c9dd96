package dev.lockstep.report;

import dev.lockstep.comparison.ArmComparison;
import dev.lockstep.comparison.Difference;
import dev.lockstep.comparison.Numbers;
import dev.lockstep.metric.MetricRegistry;
import dev.lockstep.node.Internal;
import dev.lockstep.page.Block;
import dev.lockstep.page.Facts;
import dev.lockstep.page.Page;
import dev.lockstep.sweep.Axis;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.threshold.Thresholds;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The report on how each arm differs from the first. */
public final class ComparisonReport {

    /** The header of the column of bars, which are drawn with characters and so appear only in text. */
    static final String BARS = "interval";

    /** The number of characters on each side of a bar's centre. */
    private static final int BAR_HALF = 12;

    private final ArmComparison comparison;
    private final String arm;
    private final double smallest;
    /** The largest relative difference of each metric. */
    private final Map<String, Double> widest = new LinkedHashMap<>();

    /** Creates a report with the default threshold for findings. */
    public ComparisonReport(ArmComparison comparison) {
        this(comparison, "arm", ArmComparison.SMALLEST);
    }

    /**
     * Creates a report.
     *
     * @param smallest the smallest difference that is reported as a finding, as a fraction of the first arm's value
     */
    @Internal
    public ComparisonReport(ArmComparison comparison, double smallest) {
        this(comparison, "arm", smallest);
    }

    /** Creates a report that uses another word instead of "arm". */
    ComparisonReport(ArmComparison comparison, String arm) {
        this(comparison, arm, ArmComparison.SMALLEST);
    }

    private ComparisonReport(ArmComparison comparison, String arm, double smallest) {
        this.smallest = smallest;
        this.comparison = comparison;
        this.arm = arm;
        for (Difference difference : comparison.differences()) {
            Double relative = difference.relative();
            widest.merge(
                    difference.measure(),
                    relative == null || difference.difference().bound() != null ? 0 : Math.abs(relative),
                    Math::max);
        }
    }

    /** Returns the underlying comparison. */
    public ArmComparison comparison() {
        return comparison;
    }

    /** Returns the warnings and the significant findings. */
    @Internal
    public Summary summary() {
        return new Summary().results(warnings()).results(findings());
    }

    /** Prints the differences as a table with a bar for each, followed by the significant findings. */
    public void print(PrintStream out) {
        Report report = new Report(Report.RESULT).table(table());
        report.gap().prose(legend()).prose(barLegend());
        report.gap().prose(warnings()).prose(findings()).gap().print(out);
    }

    /** Returns the page. It opens with charts, and uses labels instead of metric names. */
    Page page(MetricRegistry metrics, Block banner, Thresholds thresholds, String command, Facts cost) {
        List<String> measures = ArmCharts.measures(comparison);
        MetricLabels labels = new MetricLabels(metrics);
        ArmCharts charts = new ArmCharts(comparison, labels);
        ComparisonReport labelled = new ComparisonReport(comparison.renamed(labels::title), arm, smallest);
        Report report =
                new Report("Side by side").banner(banner).findings(warnings()).thresholds(thresholds);
        report.charts(() -> Report.inGrid(charts.charts()))
                .charts(charts::notes)
                .section("Findings");
        labelled.findings().forEach(report::prose);
        if (!measures.isEmpty()) {
            // the charts replace the column of bars
            report.section("Differences").charts(charts::forests);
            report.add(labelled.table().toTable().without(BARS)).prose(legend());
            report.section("Metrics").add(labels.glossary(measures));
        }
        String others =
                String.join(", ", comparison.arms().subList(1, comparison.arms().size()));
        return report.cost(cost)
                .page(comparison.first() + " compared with " + others, "seeds " + comparison.seeds(), command);
    }

    /** Returns the legend for the table's columns. */
    List<String> legend() {
        return List.of(
                "difference from " + comparison.first()
                        + ": mean ± 95 % confidence interval (Student's t), paired by seed, seeds "
                        + comparison.seeds() + ";",
                "effect: in standard deviations of the differences; p: paired t-test, corrected for "
                        + ReportNumbers.integer(comparison.looks()) + " comparisons (Holm)"
                        + (comparison.trends().isEmpty()
                                ? ""
                                : ", " + comparison.trends().size() + " of them along axes")
                        + ";");
    }

    /** Returns the legend for the table's bars. */
    String barLegend() {
        return "bars are centred on 0 and scaled to the largest difference of each metric: "
                + widest.values().stream()
                        .map(end -> "±" + Numbers.digits(100 * end) + " %")
                        .collect(Collectors.joining(", "));
    }

    /**
     * Returns warnings about metrics that are missing from the comparison or were not measured under equal conditions.
     */
    List<String> warnings() {
        return Warnings.lines(comparison.warnings());
    }

    /** Returns a sentence for each finding, or one that says there are none. */
    List<String> findings() {
        if (comparison.comparable().isEmpty()) {
            return List.of("No findings: nothing could be compared on equal terms.");
        }
        if (comparison.comparable().stream().noneMatch(Difference::hasTest)) {
            return List.of("No findings: no difference could be tested.");
        }
        String tested = comparison.comparable().stream().allMatch(Difference::hasTest) ? "" : "tested ";
        List<String> findings = comparison.findings(smallest);
        return findings.isEmpty()
                ? List.of("No " + tested + "difference of " + Numbers.digits(100 * smallest)
                        + " % or more is significant: either there is none, or detecting it requires more seeds.")
                : findings;
    }

    /** Returns the report as the fields of a JSON object. */
    public Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("first", comparison.first());
        json.put("arms", comparison.arms());
        json.put("axes", comparison.axes());
        json.put("seeds", comparison.seeds());
        json.put("differences", comparison.differences());
        json.put("trends", comparison.trends());
        json.put("findings", comparison.findings(smallest));
        json.put("warnings", comparison.warnings());
        json.put("caveats", comparison.caveats());
        return json;
    }

    /** Returns a row for each difference. */
    TextTable table() {
        TextTable table = new TextTable().text("metric");
        for (Axis axis : comparison.axes()) {
            if (NumericAxis.of(axis).isEmpty()) {
                table.text(axis.path());
            } else {
                table.figures(axis.path());
            }
        }
        table.text(arm)
                .figures(comparison.first())
                .figures("this " + arm)
                .figures("difference", "%")
                .text(BARS)
                .figures("effect", "p", "pairing");
        comparison.differences().forEach(difference -> table.row(row(difference)));
        return table;
    }

    private String[] row(Difference difference) {
        Double relative = difference.relative();
        Double effect = difference.effect();
        Double pairing = difference.pairing();
        List<String> row = new ArrayList<>();
        row.add(difference.measure());
        comparison.axes().forEach(axis -> row.add(difference.cell().getOrDefault(axis.path(), "")));
        row.add(difference.arm());
        row.add(difference.firstEstimate().meanText(Numbers::of));
        row.add(difference.otherEstimate().meanText(Numbers::of));
        row.add(Numbers.interval(difference.difference()));
        row.add(
                relative == null
                        ? ""
                        : difference
                                .difference()
                                .meanText(mean -> String.format(Locale.ROOT, "%+,.1f", 100 * relative)));
        row.add(bar(difference));
        row.add(effect == null ? "" : String.format(Locale.ROOT, "%+,.2f", effect));
        row.add(difference.hasTest() ? Numbers.probability(difference.probability()) : ReportNumbers.NONE);
        row.add(pairing == null ? "" : String.format(Locale.ROOT, "%.1fx", pairing));
        return row.toArray(new String[0]);
    }

    /** Draws the confidence interval of the relative difference as text, centred on 0. */
    private String bar(Difference difference) {
        char[] bar = "·".repeat(2 * BAR_HALF + 1).toCharArray();
        double base = Math.abs(difference.first());
        Double low = difference.difference().low();
        Double high = difference.difference().high();
        double end = widest.getOrDefault(difference.measure(), 0.0) * base;
        if (low != null && high != null) {
            for (int position = position(low, end); position <= position(high, end); position++) {
                bar[position] = '─';
            }
            bar[position(difference.difference().mean(), end)] = '●';
        }
        if (bar[BAR_HALF] != '●') {
            bar[BAR_HALF] = '│';
        }
        return new String(bar);
    }

    private static int position(double value, double end) {
        double fraction = end == 0 ? 0 : Math.max(-1, Math.min(1, value / end));
        return BAR_HALF + (int) Math.rint(fraction * BAR_HALF);
    }
}
