package dev.lockstep.study.sweep;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dev.lockstep.data.NumberFormats;
import dev.lockstep.metric.MixedPeriods;
import dev.lockstep.node.Internal;
import dev.lockstep.protocol.Metric;
import dev.lockstep.results.Frame;
import dev.lockstep.results.FrameBuilder;
import dev.lockstep.results.NamedTable;
import dev.lockstep.results.Outcome;
import dev.lockstep.results.RunLogReport;
import dev.lockstep.runlog.RunLog;
import dev.lockstep.runlog.RunValues;
import dev.lockstep.study.Frames;
import dev.lockstep.sweep.Cell;
import dev.lockstep.sweep.CellResult;
import dev.lockstep.sweep.Design;
import dev.lockstep.sweep.Estimate;
import dev.lockstep.sweep.NumericAxis;
import dev.lockstep.sweep.SweepPlan;
import dev.lockstep.sweep.SweepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** The table of a sweep: a row for each cell that has runs, and a column for the mean of each metric. */
@Internal
public final class CellTable {

    private final SweepResult result;
    private final List<Metric> metrics;
    private final RunLog log;
    private final List<CellResult> rows;
    private BiFunction<Cell, String, String> remarks = (cell, metric) -> "";

    /** A cell in JSON, with the means of all its metrics. */
    private record Json(
            Map<String, String> parameters,
            String scenarioHash,
            long runs,
            long violations,
            long undecided,
            Map<String, Estimate> measures) {}

    public CellTable(SweepResult result, List<Metric> metrics, RunLog log) {
        this.result = result;
        this.metrics = metrics;
        this.log = log;
        this.rows = result.cells().stream().filter(cell -> cell.runs() > 0).toList();
    }

    /** Sets what follows the mean of a metric in a cell. */
    void remarking(BiFunction<Cell, String, String> byCellAndMetric) {
        remarks = byCellAndMetric;
    }

    List<Metric> metrics() {
        return metrics;
    }

    /** Adds the table, to the summary or else to the details, and the fields that every sweep has in JSON. */
    void addTo(Outcome outcome, boolean isAnswer) {
        SweepPlan plan = result.plan();
        List<String> names = Lists.transform(metrics, Metric::name);
        outcome.summary().showing(List.copyOf(names));
        NamedTable table = isAnswer ? outcome.answer("cells", frame()) : outcome.detail("cells", "Means", frame());
        String x = NumericAxis.among(plan.varying()).map(NumericAxis::path).orElse(null);
        boolean isGrid = plan.choice().design().kind() == Design.Kind.GRID;
        names.forEach(name -> table.draw(isGrid ? NamedTable.Kind.GRID : NamedTable.Kind.SAMPLE, x, name));
        outcome.fields(ImmutableMap.<String, Object>builder()
                .put("scenario", plan.name())
                .put("seeds", plan.seeds().text())
                .put("axes", plan.axes())
                .put("runs", result.runs())
                .put(
                        "complete",
                        result.runs() == plan.runs()
                                || (result.isComplete() && plan.choice().until() != null))
                .put("fingerprint", result.fingerprint())
                .put("cpuSeconds", result.cpuSeconds())
                .put("cells", Lists.transform(result.cells(), CellTable::json))
                .build());
    }

    private static Json json(CellResult row) {
        return new Json(
                row.cell().parameters(),
                row.cell().scenarioHash(),
                row.runs(),
                row.violations(),
                row.undecided(),
                row.measures());
    }

    public Frame frame() {
        FrameBuilder<CellResult> table = Frames.byCell(result.plan().cells(), rows, CellResult::cell);
        if (rows.stream().anyMatch(row -> row.runs() != result.plan().seeds().count() || row.violations() > 0)) {
            table.number("runs", "runs", CellResult::runs);
        }
        if (rows.stream().anyMatch(row -> row.violations() > 0)) {
            table.number("violations", "violations", CellResult::violations);
        }
        if (rows.stream().anyMatch(row -> row.undecided() > 0)) {
            table.number("undecided", "undecided", CellResult::undecided);
        }
        RunLogReport runs = new RunLogReport(log);
        boolean hasMeans = rows.stream().anyMatch(row -> row.violations() == 0);
        return table.numbers(hasMeans ? metrics : List.of(), (row, metric) -> mean(row, metric.name()))
                .verdict(this::verdict)
                .caveat(row -> runs.marks(row.cell()))
                .notes(legend())
                .build();
    }

    /** Returns the mean with its remark. An absent one says how many runs have a value, unless a failure explains it. */
    Frame.Remarked mean(CellResult row, String metric) {
        long measured = row.violations() > 0 ? 0 : row.coverage().getOrDefault(metric, 0L);
        boolean isPartial = measured > 0 && measured < row.runs();
        return new Frame.Remarked(
                row.measures().get(metric),
                isPartial ? NumberFormats.countedOf(measured, row.runs(), "run") : remarks.apply(row.cell(), metric));
    }

    /** Runs end in order, so an interruption can cut only the last cell short. */
    private String verdict(CellResult row) {
        boolean isCut = !result.isComplete()
                && row.equals(rows.getLast())
                && row.runs() < result.plan().seeds().count();
        return Frame.marks(
                row.violations() > 0 ? RunValues.FAILED : "",
                log.hasCrossed(row.cell()) ? RunValues.CROSSED : "",
                row.undecided() > 0 ? RunValues.UNDECIDED : "",
                isCut ? RunValues.INTERRUPTED : "");
    }

    List<String> legend() {
        if (rows.isEmpty()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(MixedPeriods.legend(metrics));
        if (rows.stream().anyMatch(row -> row.violations() > 0)) {
            lines.add("a cell in which a check failed has no means");
        }
        if (result.leftOut() > 0 && rows.size() > 1) {
            lines.add("every cell uses a prefix of the same seeds");
        }
        if (result.plan().seeds().count() == 1) {
            lines.add("a confidence interval requires at least two seeds");
        }
        List<String> headlines = result.metrics().headlines();
        if (rows.stream().allMatch(row -> row.cell().scenario().clients() == 0)
                && metrics.stream().map(Metric::name).noneMatch(headlines::contains)
                && result.plan().metrics().names().containsAll(Lists.transform(metrics, Metric::name))) {
            lines.add("no clients, so neither throughput nor latency");
        }
        return lines;
    }
}
