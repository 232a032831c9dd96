package dev.lockstep.report;

import com.google.common.primitives.Doubles;
import dev.lockstep.control.Decision;
import dev.lockstep.data.DurationText;
import dev.lockstep.page.Chart;
import dev.lockstep.page.ChartAxis;
import dev.lockstep.page.Point;
import dev.lockstep.results.Report;
import dev.lockstep.results.ReportNumbers;
import dev.lockstep.results.TextTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The decisions of a run's controllers, as a table, as charts and as one sentence. */
public final class DecisionReport {

    private static final int TEXT_ROWS = 20;
    private static final int PAGE_ROWS = 400;
    private static final int TEXT_WIDTH = 48;

    private final List<Decision> decisions;

    public DecisionReport(List<Decision> decisions) {
        this.decisions = decisions;
    }

    public void addTo(Report report, TimeCharts time) {
        if (!decisions.isEmpty()) {
            report.section("Controllers").charts(() -> charts(time));
            report.table(table(TEXT_ROWS), () -> table(PAGE_ROWS).toTable());
        }
    }

    /** Returns the net effect of all decisions, such as {@code 12 changes; at the end batchSize=64}. */
    String summary() {
        SortedMap<String, String> last = new TreeMap<>();
        long transfers = 0;
        for (Decision decision : decisions) {
            last.putAll(decision.options());
            transfers += decision.leaders().size();
            if (decision.loadFactor() != null) {
                last.put("loadFactor", ReportNumbers.of(decision.loadFactor()));
            }
        }
        String values = last.entrySet().stream()
                .map(option -> option.getKey() + "=" + option.getValue())
                .collect(Collectors.joining(", "));
        return ReportNumbers.counted(decisions.size(), "decision")
                + (transfers == 0 ? "" : "; " + ReportNumbers.counted(transfers, "leadership transfer"))
                + (values.isEmpty() ? "" : "; at the end " + values);
    }

    /** Lists the decisions, or the first and the last if there are too many. */
    private TextTable table(int maxRows) {
        TextTable table = new TextTable()
                .figures("decided at, s")
                .text("controller")
                .text("change", TEXT_WIDTH)
                .text("reason", TEXT_WIDTH);
        int omitted = Math.max(0, decisions.size() - maxRows);
        int head = omitted == 0 ? decisions.size() : maxRows / 2;
        decisions.subList(0, head).forEach(decision -> addRow(table, decision));
        if (omitted > 0) {
            table.row("", "", "and " + ReportNumbers.integer(omitted) + " more, in the result's decisions", "");
            decisions.subList(head + omitted, decisions.size()).forEach(decision -> addRow(table, decision));
        }
        return table;
    }

    private static void addRow(TextTable table, Decision decision) {
        table.row(
                ReportNumbers.of(seconds(decision)),
                decision.controller(),
                decision.changes(),
                decision.failure() == null ? decision.note() : decision.failure());
    }

    /** Plots each numeric option from its first change, the load factor, and the transfers so far. */
    List<Chart> charts(TimeCharts time) {
        Map<ChartAxis, List<Point>> steps = new LinkedHashMap<>();
        List<Point> transfers = new ArrayList<>(List.of(Point.of(0, 0)));
        long transferred = 0;
        for (Decision decision : decisions) {
            double at = time.coordinate(seconds(decision));
            decision.options().forEach((path, value) -> addStep(steps, path, at, value));
            if (decision.loadFactor() != null) {
                addStep(steps, "load factor", at, decision.loadFactor().toString());
            }
            if (!decision.leaders().isEmpty()) {
                transferred += decision.leaders().size();
                transfers.add(Point.of(at, (double) transferred));
            }
        }
        List<Chart> charts = new ArrayList<>();
        steps.forEach((axis, points) -> charts.add(time.stepChart(axis, points)));
        if (transferred > 0) {
            charts.add(time.stepChart(ChartAxis.linear("leadership transfers so far", ""), transfers));
        }
        return charts;
    }

    /** Adds a number or a duration to the series of its name. Other values appear only in the table. */
    private static void addStep(Map<ChartAxis, List<Point>> steps, String name, double at, String value) {
        Double number = Doubles.tryParse(value);
        boolean isDuration = value.matches("(\\d+(\\.\\d+)?(ns|us|ms|s|m|h))+");
        if (isDuration || (number != null && Double.isFinite(number))) {
            double y = number == null || isDuration ? DurationText.parseNanos(value) / 1e6 : number;
            steps.computeIfAbsent(ChartAxis.linear(name, isDuration ? "ms" : ""), axis -> new ArrayList<>())
                    .add(Point.of(at, y));
        }
    }

    static double seconds(Decision decision) {
        return decision.at().toNanos() / 1e9;
    }
}
